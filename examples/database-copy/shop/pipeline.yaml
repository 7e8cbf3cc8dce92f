# Creates the sample database, data/shop.db.
sources:
  customers: {path: customers.csv, key: id}
  products:  {path: products.csv, key: code}
  orders:    {path: orders.csv, key: id}
sinks:
  database:  {url: "jdbc:sqlite:${data.dir}/../shop.db"}
