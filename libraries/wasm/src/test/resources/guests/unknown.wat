;; Imports what no node has.
(module
  (import "env" "system" (func (param i32)))
  (func (export "run")))
