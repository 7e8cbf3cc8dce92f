sources:
  orders:    {path: orders.csv, key: id, mirror: true}
  customers: {path: customers.csv, key: id, mirror: true}
jobs:
  models: {dbt: target/manifest.json}
sinks:
  report: {url: "jdbc:h2:${data.dir}/report", from: [models]}
show: [{query: SELECT * FROM sales ORDER BY region}]
