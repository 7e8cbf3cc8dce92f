sources:
  payments: {path: payments.csv}
jobs:
  fraud:    {source: Fraud.java}
sinks:
  alerts:   {path: "${data.dir}/alerts.csv"}
tests: tests.yaml
