sources:
  orders: {path: orders.csv, key: id, mirror: true}
jobs:
  sales:
    sql: SELECT country, count(*) AS orders, sum(amount) AS amount FROM orders GROUP BY country
sinks:
  lake:
    type: iceberg
    path: ${data.dir}/../warehouse
    from: [orders, sales]
    partition: [month(placed)]
