variables:
  bucket: ""   # such as s3://lake/archive: writes there instead of to a folder
sources:
  orders: {path: orders.jsonl, config: {field.placed_at.type: timestamp(6)}}
sinks:
  folder:
    run.unless: ${bucket}
    path: ${data.dir}/../archive
    type: parquet
    config: {path.format: "'day'=YYYY-MM-dd", timestamp.field: placed_at}
  bucket:
    run.if: ${bucket}
    url: ${bucket}
    type: parquet
    config: {path.format: "'day'=YYYY-MM-dd", timestamp.field: placed_at}
