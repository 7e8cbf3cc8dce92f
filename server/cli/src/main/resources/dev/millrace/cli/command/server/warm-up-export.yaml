# The second pipeline of the training: the short form, and each kind of sink that needs no server.
name: warm-up-export
sources:
  few: {path: few.csv, key: id}
sinks:
  tables: {url: "jdbc:sqlite:export.db"}
  times: {url: "jdbc:h2:file:${data.dir}/export", select: {seen_at: fromMillis(value.id)}}
  parquet: {path: few.parquet}
  json: {path: few.jsonl}
  csv: {path: csv}
