;; Passes its input to a host function.
(module
  (import "extism:host/env" "input_offset" (func $input (result i64)))
  (import "extism:host/env" "input_length" (func $input_length (result i64)))
  (import "extism:host/env" "alloc" (func $alloc (param i64) (result i64)))
  (import "extism:host/env" "length" (func $length (param i64) (result i64)))
  (import "extism:host/env" "output_set" (func $output_set (param i64 i64)))
  (import "extism:host/user" "rate" (func $rate (param i64) (result i64)))
  (func $output (param $block i64) (call $output_set (local.get $block) (call $length (local.get $block))))
  (func (export "rate") (call $output (call $rate (call $input)))))
