;; Passes its input and a block of two bytes to a host function.
(module
  (import "extism:host/env" "input_offset" (func $input (result i64)))
  (import "extism:host/env" "alloc" (func $alloc (param i64) (result i64)))
  (import "extism:host/env" "error_get" (func $error (result i64)))
  (import "extism:host/env" "output_length" (func $output_length (result i64)))
  (import "extism:host/env" "memory_bytes" (func $memory_bytes (result i64)))
  (import "extism:host/user" "kv_write" (func $write (param i64 i64)))
  (func (export "write") (result i32)
    (call $write (call $input) (call $alloc (i64.const 2)))
    (drop (call $memory_bytes))
    (i32.wrap_i64 (i64.or (call $error) (call $output_length)))))
