# Trending hashtags: tweets from CSV files, counted per minute by a streams job, into topics and a table.
# `bin/millrace run examples/twitter-trending` runs it on the sample; --set gives it other input.
name: twitter-trending

variables:
  input: ${pipeline.dir}/sample/tweets.csv   # a file, a glob or a folder; several are separated by commas
  layout: sample                             # config/layouts/: columns, formats, where event time comes from
  malformed: dead-letter                     # rows that are not tweets: dead-letter, skip, or fail (stop at the first)
  partitions: 4
  guarantee: exactly_once_v2
  database: jdbc:h2:file:${data.dir}/trending
  elasticsearch: ""                          # address of a cluster, such as http://localhost:9200: the results go there too
  network: ""                                # bluesky, mastodon or x: reads live posts instead of the files
  url: ""                                    # the network's server; Mastodon needs one
  token: ""                                  # the access token for Mastodon or X
  rules: ""                                  # the rule that selects posts on X, unless the app has rules

# Files end, and the run with them. A network does not.
finite: true

classpath: [target/plugin]

topics:
  # Event time lies years back: nothing here may expire by it.
  tweets: {partitions: "${partitions}", config: {retention.ms: -1}}
  tweets-malformed: {partitions: 1, config: {retention.ms: -1}}
  tweets-refused: {partitions: 1, config: {retention.ms: -1}}
  popular-tweets: {partitions: "${partitions}", config: {retention.ms: -1}}
  hashtag-counts: {partitions: "${partitions}", config: {cleanup.policy: compact}}
  trending-hashtags: {partitions: "${partitions}", config: {cleanup.policy: compact}}

connectors:
  tweets:
    run.unless: ${network}
    connector.class: dev.millrace.connector.csv.CsvSourceConnector
    layout: ${layout}
    input.path: ${input}
    topic: tweets
    malformed.rows: ${malformed}
    malformed.rows.topic: tweets-malformed
    # Rows that the topic would refuse, such as those with a time in the future.
    errors.tolerance: all
    errors.deadletterqueue.topic.name: tweets-refused
    # Rows and the position in the file are committed in one transaction: no row twice, none lost.
    exactly.once.support: required
    value.converter: org.apache.kafka.connect.json.JsonConverter
    value.converter.schemas.enable: false
    key.converter: org.apache.kafka.connect.storage.StringConverter

  posts:
    run.if: ${network}
    connector.class: dev.millrace.connector.social.SocialSourceConnector
    network: ${network}
    url: ${url}
    access.token: ${token}
    x.rules: ${rules}
    topic: tweets
    malformed.messages: ${malformed}
    malformed.messages.topic: tweets-malformed
    # Without a connection, the run ends with the reason instead of waiting in silence.
    reconnect.timeout.ms: 60000
    value.converter: org.apache.kafka.connect.json.JsonConverter
    value.converter.schemas.enable: false
    key.converter: org.apache.kafka.connect.storage.StringConverter

  trending-table:
    connector.class: dev.millrace.connector.jdbc.JdbcSinkConnector
    topics: trending-hashtags
    connection.url: ${database}
    table.name.format: TRENDING_HASHTAGS
    insert.mode: upsert
    pk.mode: record_value
    pk.fields: window_start,rank
    auto.create: true
    quote.sql.identifiers: never
    consumer.override.isolation.level: read_committed
    key.converter: org.apache.kafka.connect.storage.StringConverter
    value.converter: org.apache.kafka.connect.json.JsonConverter
    value.converter.schemas.enable: true
    # The topic holds plain JSON; this says what the columns are (KIP-1054).
    value.converter.schema.content: >-
      {"type": "struct", "optional": false, "fields": [
        {"field": "window_start", "type": "int64", "name": "org.apache.kafka.connect.data.Timestamp", "version": 1, "optional": false},
        {"field": "rank", "type": "int32", "optional": false},
        {"field": "hashtag", "type": "string", "optional": false},
        {"field": "tweets", "type": "int64", "optional": false},
        {"field": "engagement", "type": "int64", "optional": false}]}

  # To search in: the hashtags by minute, and the popular tweets. They run only when the variable has an address.
  trending-index:
    run.if: ${elasticsearch}
    connector.class: dev.millrace.connector.elasticsearch.ElasticsearchSinkConnector
    topics: trending-hashtags
    connection.url: ${elasticsearch}
    consumer.override.isolation.level: read_committed
    key.converter: org.apache.kafka.connect.storage.StringConverter
    value.converter: org.apache.kafka.connect.json.JsonConverter
    value.converter.schemas.enable: true
    # As above: without it, the start of a window would be a number and not a date.
    value.converter.schema.content: >-
      {"type": "struct", "optional": false, "fields": [
        {"field": "window_start", "type": "int64", "name": "org.apache.kafka.connect.data.Timestamp", "version": 1, "optional": false},
        {"field": "rank", "type": "int32", "optional": false},
        {"field": "hashtag", "type": "string", "optional": false},
        {"field": "tweets", "type": "int64", "optional": false},
        {"field": "engagement", "type": "int64", "optional": false}]}

  tweets-index:
    run.if: ${elasticsearch}
    connector.class: dev.millrace.connector.elasticsearch.ElasticsearchSinkConnector
    topics: popular-tweets
    connection.url: ${elasticsearch}
    # Elasticsearch takes ISO 8601 text for a date, and the tweet has milliseconds.
    transforms: created
    transforms.created.type: org.apache.kafka.connect.transforms.TimestampConverter$Value
    transforms.created.field: created_at
    transforms.created.target.type: Timestamp
    consumer.override.isolation.level: read_committed
    key.converter: org.apache.kafka.connect.storage.StringConverter
    value.converter: org.apache.kafka.connect.json.JsonConverter
    value.converter.schemas.enable: false

jobs:
  trending:
    class: dev.millrace.examples.trending.TrendingHashtags
    config:
      processing.guarantee: ${guarantee}
      # Records that are no tweets, or have a time that the job's topics would refuse, are set aside.
      deserialization.exception.handler: org.apache.kafka.streams.errors.LogAndContinueExceptionHandler
      errors.dead.letter.queue.topic.name: tweets-malformed
    settings:
      live: ${network}

errors:
  # Rows that are not tweets are set aside and counted, and leave the exit status at 0.
  tolerance: all
  dead.letter.topics: [tweets-malformed, tweets-refused]

show:
  # The console follows the latest minute while tweets arrive, and then replays the last hour.
  - title: Hashtags by minute
    print: false
    connection.url: ${database}
    query: >-
      SELECT window_start, rank, hashtag, tweets FROM trending_hashtags
      WHERE window_start >= (SELECT MIN(window_start) FROM
                             (SELECT DISTINCT window_start FROM trending_hashtags ORDER BY window_start DESC LIMIT 60) latest)
      ORDER BY window_start, rank
  - title: The busiest minutes
    connection.url: ${database}
    query: >-
      SELECT window_start, rank, hashtag, tweets, engagement FROM trending_hashtags
      WHERE window_start IN (SELECT window_start FROM trending_hashtags GROUP BY window_start
                             ORDER BY SUM(tweets) DESC, window_start LIMIT 2)
      ORDER BY window_start, rank
  # New posts have no likes yet, so there is no engagement to show.
  - title: Trending now
    run.if: ${network}
    interval.ms: 5000
    connection.url: ${database}
    query: >-
      SELECT window_start, rank, hashtag, tweets FROM trending_hashtags
      WHERE window_start = (SELECT MAX(window_start) FROM trending_hashtags)
      ORDER BY rank
