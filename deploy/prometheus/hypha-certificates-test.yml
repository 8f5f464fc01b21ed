# promtool test rules hypha-certificates-test.yml
rule_files:
  - hypha-rules.yml

# Certificates last for days, and evaluating all rules in every minute of them takes long.
evaluation_interval: 10m

tests:
  - name: certificates of a year and of a week without renewal, and of a month and of a week that renew themselves
    interval: 4m
    input_series:
      - series: 'hypha_security_certificate_remaining_days{hypha_node_name="year"}'
        values: "20-0.0027777778x2600"
      - series: 'hypha:security_certificate_lifetime_days{hypha_node_name="year"}' # as recorded earlier
        values: "365"
      - series: 'hypha_security_certificate_remaining_days{hypha_node_name="month"}' # renews itself when 7.5 are left
        values: "14-0.0027777778x2340 30-0.0027777778x260"
      - series: 'hypha:security_certificate_lifetime_days{hypha_node_name="month"}'
        values: "30"
      - series: 'hypha_security_certificate_remaining_days{hypha_node_name="week"}'
        values: "7-0.0027777778x2600"
      - series: 'hypha_security_certificate_remaining_days{hypha_node_name="renewed"}'
        values: "7-0.0027777778x1908 7-0.0027777778x690"
      - series: 'hypha_security_certificate_remaining_days{hypha_node_name="shortened"}' # from a month to a week
        values: "25-0.0027777778x300 7-0.0027777778x2300"
    alert_rule_test:
      - eval_time: 127h
        alertname: HyphaCertificateEnds
        exp_alerts: []
      - eval_time: 127h
        alertname: HyphaCertificateEndsSoon
        exp_alerts: []
      - eval_time: 165h
        alertname: HyphaCertificateEnds
        exp_alerts:
          - exp_labels: {severity: warning, hypha_node_name: year}
            exp_annotations:
              summary: "The certificate of node year expires in 13.1 days"
              description: "Renew it: `hypha cert renew` (docs/certificates.md)."
          - exp_labels: {severity: warning, hypha_node_name: week}
            exp_annotations:
              summary: "The certificate of node week expires in 0.1 days"
              description: "Renew it: `hypha cert renew` (docs/certificates.md)."
          - exp_labels: {severity: warning, hypha_node_name: shortened}
            exp_annotations:
              summary: "The certificate of node shortened expires in 1.0 days"
              description: "Renew it: `hypha cert renew` (docs/certificates.md)."
      - eval_time: 165h
        alertname: HyphaCertificateEndsSoon
        exp_alerts:
          - exp_labels: {severity: critical, hypha_node_name: week}
            exp_annotations:
              summary: "The certificate of node week expires in 0.1 days"
              description: "Peers refuse the node from then on. Renew it: `hypha cert renew` (docs/certificates.md)."
