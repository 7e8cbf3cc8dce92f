variables:
  host: localhost
  port: 5432
  database: shop
  user: postgres
  password: ""
  elasticsearch: http://localhost:9200
sources:
  shop:
    type: io.debezium.connector.postgresql.PostgresConnector
    config:
      database.hostname: ${host}
      database.port: ${port}
      database.dbname: ${database}
      database.user: ${user}
      database.password: ${password}
      plugin.name: pgoutput
      exactly.once.support: required
      # Each change becomes its new row, and a deletion becomes a tombstone.
      transforms: row
      transforms.row.type: io.debezium.transforms.ExtractNewRecordState
      transforms.row.delete.tombstone.handling.mode: tombstone
      transforms.row.replace.null.with.default: false
sinks:
  search: {url: "${elasticsearch}", from: shop.public.products, table: debezium}
