# Generated orders, into a topic and a table: bin/millrace run config/pipelines/orders.yaml
name: orders

variables:
  count: 20000      # orders in total, or unlimited
  rate: unlimited   # orders per second
  database: jdbc:h2:file:${data.dir}/orders

finite: true

topics:
  orders: {partitions: 4}

connectors:
  orders:
    connector.class: dev.millrace.connector.datagen.DatagenSourceConnector
    kafka.topic: orders
    tasks.max: 2
    exactly.once.support: required
    key.converter: org.apache.kafka.connect.storage.StringConverter
    description: |
      count: ${count}
      rate: ${rate}
      key: id
      fields:
        id: {sequence: {}}
        rank: {zipf: {max: 1000}, hidden: true}
        customer: {template: "customer-{rank}"}
        amount: {normal: {mean: 40.00, stddev: 15, min: 1}}
        status: {choice: {paid: 90, open: 9, refunded: 1}}
        coupon: {letters: {length: 8}, nulls: 0.9}
        ordered_at: {time: {start: 2026-01-01T00:00:00Z, step: 250ms}}

  orders-table:
    connector.class: dev.millrace.connector.jdbc.JdbcSinkConnector
    topics: orders
    connection.url: ${database}
    insert.mode: upsert
    pk.mode: record_value
    pk.fields: id
    auto.create: true
    quote.sql.identifiers: never
    consumer.override.isolation.level: read_committed
    key.converter: org.apache.kafka.connect.storage.StringConverter

show:
  - title: The best customers
    connection.url: ${database}
    query: >-
      SELECT customer, COUNT(*) AS orders, CAST(SUM(amount) AS DECIMAL(14, 2)) AS amount FROM orders
      GROUP BY customer ORDER BY 2 DESC, 1 LIMIT 5
