# Creates the sample database, data/shop.db, or changes its orders.
variables:
  orders: orders.csv
sources:
  customers: {path: customers.csv, key: id}
  products:  {path: products.csv, key: code}
  orders:    {path: "${orders}", key: id, mirror: true}
sinks:
  database:  {url: "jdbc:sqlite:${data.dir}/../shop.db"}
