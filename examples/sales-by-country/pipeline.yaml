sources:
  orders:    {path: orders.csv}
  customers: {path: customers.csv, key: id}
jobs:
  sales:     {source: Sales.java}
sinks:
  report:    {url: "jdbc:h2:${data.dir}/report"}
show:
  - query: SELECT * FROM "sales_by_country" ORDER BY "country"
tests: tests.yaml
