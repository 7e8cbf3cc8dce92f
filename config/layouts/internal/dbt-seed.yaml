# The seeds of a job with dbt. Each cell is read as text, and the job converts it as dbt does.
csv.separator.char: ${delimiter}
csv.skip.lines: "0"
csv.null.field.indicator: BOTH
csv.fill.short.rows: "true"
