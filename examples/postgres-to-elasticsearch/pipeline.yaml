variables:
  host: localhost
  port: 5432
  database: shop
  user: postgres
  password: ""
  elasticsearch: http://localhost:9200
  follow: true
sources:
  shop:
    url: jdbc:postgresql://${host}:${port}/${database}
    mirror: true
    follow: ${follow}
    config: {connection.user: "${user}", connection.password: "${password}"}
sinks:
  search: {url: "${elasticsearch}"}
