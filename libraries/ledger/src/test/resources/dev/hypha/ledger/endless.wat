;; A rule that never decides.
(module (func (export "check") (loop $again (br $again))))
