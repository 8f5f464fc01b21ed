;; A command that copies its input to its output. If that begins with p, it prints it as an error, and traps.
(module
  (import "wasi_snapshot_preview1" "fd_read" (func $read (param i32 i32 i32 i32) (result i32)))
  (import "wasi_snapshot_preview1" "fd_write" (func $write (param i32 i32 i32 i32) (result i32)))
  (memory (export "memory") 1)
  (func (export "_start") (local $panics i32)
    (i32.store (i32.const 0) (i32.const 16))
    (i32.store (i32.const 4) (i32.const 1000))
    (drop (call $read (i32.const 0) (i32.const 0) (i32.const 1) (i32.const 4)))
    (local.set $panics (i32.eq (i32.load8_u (i32.const 16)) (i32.const 112)))
    (drop (call $write (i32.add (i32.const 1) (local.get $panics)) (i32.const 0) (i32.const 1) (i32.const 8)))
    (if (local.get $panics) (then unreachable))))
