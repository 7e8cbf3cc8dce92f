# Transforms with their tests: millrace test docs/connect/paid-orders.yaml
name: paid-orders
finite: true

topics:
  paid-orders: {partitions: 1}

connectors:
  paid-orders:
    connector.class: dev.millrace.connector.datagen.DatagenSourceConnector
    kafka.topic: paid-orders
    description: |
      count: 1000
      fields:
        id: {sequence: {}}
        status: {choice: {paid: 70, open: 30}}
        amount: {normal: {mean: 40.00, stddev: 15, min: 1}}
        card: {letters: {length: 8}}
    transforms: paid,totals,mask
    transforms.paid.type: dev.millrace.connector.transforms.ExpressionFilter
    transforms.paid.condition: value.status == 'paid' && value.amount >= 10
    transforms.totals.type: dev.millrace.connector.transforms.ExpressionMapping
    transforms.totals.set: |
      value.gross: decimal(2) = decimal(value.amount * 1.19, 2)
      value.payment.card = value.card
      key = value.id
    transforms.totals.remove: value.status, value.card
    transforms.mask.type: dev.millrace.connector.transforms.Nested
    transforms.mask.path: value.payment
    transforms.mask.transform.type: org.apache.kafka.connect.transforms.MaskField$Value
    transforms.mask.transform.fields: card
    transforms.mask.transform.replacement: "****"

tests:
  - name: adds the tax and masks the card
    connector: paid-orders
    input:
      value: {id: 7, status: paid, amount: 19.90, card: abcd}
      value.schema: {id: int64, status: string, amount: decimal(2), card: string}
    expect:
      key: 7
      value: {id: 7, amount: 19.90, gross: 23.68, payment: {card: "****"}}
  - name: drops an open order
    connector: paid-orders
    input: {value: {status: open, amount: 50}}
    expect: dropped
  - name: fails without an amount
    connector: paid-orders
    input: {value: {status: paid}}
    expect: {error: "key 'amount' is not present"}
