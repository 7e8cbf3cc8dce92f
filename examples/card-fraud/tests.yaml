- name: four payments in a row raise one alert, also out of order
  job: fraud
  input:
    payments:
      - value: {id: a, card: "0042", amount: 0.25, paid_at: "2026-03-02T10:00:00Z"}
      - value: {id: b, card: "0042", amount: 0.25, paid_at: "2026-03-02T10:01:00Z"}
      - value: {id: d, card: "0042", amount: 900.25, paid_at: "2026-03-02T10:05:00Z"}
      - value: {id: c, card: "0042", amount: 100, paid_at: "2026-03-02T10:03:00Z"}
  expect:
    alerts:
      - value: {card: "0042", first: "2026-03-02T10:00:00Z", last: "2026-03-02T10:05:00Z", payments: 4, amount: 1000.75}

- name: a payment that arrives twice counts once
  job: fraud
  input:
    payments:
      - value: {id: a, card: "0042", amount: 1, paid_at: "2026-03-02T10:00:00Z"}
      - value: {id: b, card: "0042", amount: 1, paid_at: "2026-03-02T10:00:10Z"}
      - value: {id: c, card: "0042", amount: 1, paid_at: "2026-03-02T10:00:20Z"}
      - value: {id: c, card: "0042", amount: 1, paid_at: "2026-03-02T10:00:20Z"}
  expect:
    alerts: []

- name: a pause of more than two minutes ends a burst
  job: fraud
  input:
    payments:
      - value: {id: a, card: "0042", amount: 1, paid_at: "2026-03-02T10:00:00Z"}
      - value: {id: b, card: "0042", amount: 1, paid_at: "2026-03-02T10:00:10Z"}
      - value: {id: c, card: "0042", amount: 1, paid_at: "2026-03-02T10:02:11Z"}
      - value: {id: d, card: "0042", amount: 1, paid_at: "2026-03-02T10:02:20Z"}
  expect:
    alerts: []
