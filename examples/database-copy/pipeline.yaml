sources:
  shop: {url: "jdbc:sqlite:${data.dir}/../shop.db", mirror: true, follow: true, every: 1s}
sinks:
  copy: {url: "jdbc:sqlite:${data.dir}/copy.db"}
show:
  - title: Orders in the copy
    interval.ms: 1000
    query: >-
      SELECT o.id, c.name AS customer, p.name AS product, o.quantity, o.status
      FROM orders o JOIN customers c ON c.id = o.customer_id JOIN products p ON p.code = o.product_code
      ORDER BY o.id
