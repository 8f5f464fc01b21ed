;; A rule that refuses every commit while its space has a register "closed", and gives its input as the reason.
(module
  (import "extism:host/env" "alloc" (func $alloc (param i64) (result i64)))
  (import "extism:host/env" "length" (func $length (param i64) (result i64)))
  (import "extism:host/env" "store_u8" (func $store (param i64 i32)))
  (import "extism:host/env" "input_length" (func $input_length (result i64)))
  (import "extism:host/env" "input_load_u8" (func $input (param i64) (result i32)))
  (import "extism:host/env" "error_set" (func $error (param i64)))
  (import "extism:host/user" "register" (func $register (param i64) (result i64)))
  (memory 1)
  (data (i32.const 0) "closed")
  (func (export "check") (result i32) (local $block i64) (local $i i64)
    (local.set $block (call $alloc (i64.const 6)))
    (loop $key
      (call $store (i64.add (local.get $block) (local.get $i)) (i32.load8_u (i32.wrap_i64 (local.get $i))))
      (br_if $key (i64.lt_u (local.tee $i (i64.add (local.get $i) (i64.const 1))) (i64.const 6))))
    (if (i64.eqz (call $length (call $register (local.get $block)))) (then (return (i32.const 0))))
    (local.set $block (call $alloc (call $input_length)))
    (local.set $i (i64.const 0))
    (loop $reason
      (call $store (i64.add (local.get $block) (local.get $i)) (call $input (local.get $i)))
      (br_if $reason (i64.lt_u (local.tee $i (i64.add (local.get $i) (i64.const 1))) (call $input_length))))
    (call $error (local.get $block))
    (i32.const 1)))
