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

format: json-text-keys                       # for the other programs that read the topics
connector.prefix: ""                         # the connectors have the names below, to which their offsets belong
classpath: [target/plugin]

sources:
  tweets:
    run.unless: ${network}
    layout: ${layout}
    config: {input.path: "${input}", malformed.rows: "${malformed}"}
  posts:
    run.if: ${network}
    type: social
    url: ${url}
    topic: tweets
    config:
      network: ${network}
      access.token: ${token}
      x.rules: ${rules}
      malformed.messages: ${malformed}
      reconnect.timeout.ms: 60000            # then the run ends with the reason, instead of waiting in silence

jobs:
  trending:
    class: dev.millrace.examples.trending.TrendingHashtags
    config: {processing.guarantee: "${guarantee}", errors.dead.letter.queue.topic.name: tweets-malformed}
    settings: {live: "${network}"}

sinks:
  trending-table:
    url: ${database}
    from: trending-hashtags
    table: TRENDING_HASHTAGS
    config:
      connection.url: ${database}            # as typed: a relative file is in the working folder
      pk.mode: record_value
      pk.fields: window_start,rank
      quote.sql.identifiers: never
      # Kafka's own transformation. It does the same as the select below, and starts sooner.
      transforms: time
      transforms.time.type: org.apache.kafka.connect.transforms.TimestampConverter$Value
      transforms.time.field: window_start
      transforms.time.target.type: Timestamp
  trending-index:
    run.if: ${elasticsearch}
    url: ${elasticsearch}
    from: trending-hashtags
    table: trending-hashtags
    select: {window_start: fromMillis(value.window_start)}
  tweets-index:
    run.if: ${elasticsearch}
    url: ${elasticsearch}
    from: popular-tweets
    table: popular-tweets
    events: upsert                           # a tweet that comes again replaces its document
    select: {created_at: timestamp}

topics:
  # Event time lies years back: nothing here may expire by it.
  tweets: {partitions: "${partitions}", config: {retention.ms: -1}}
  popular-tweets: {partitions: "${partitions}", config: {retention.ms: -1}}
  hashtag-counts: {partitions: "${partitions}", config: {cleanup.policy: compact}}
  trending-hashtags: {partitions: "${partitions}", config: {cleanup.policy: compact}}

errors: {tolerance: all, dead.letter.topics: [tweets-malformed, tweets-refused]}

show:
  # The console follows the latest minute while tweets arrive, and then replays the last hour.
  - title: Hashtags by minute
    print: false
    query: >-
      SELECT window_start, rank, hashtag, tweets FROM trending_hashtags
      WHERE window_start >= (SELECT MIN(window_start) FROM
                             (SELECT DISTINCT window_start FROM trending_hashtags ORDER BY window_start DESC LIMIT 60) latest)
      ORDER BY window_start, rank
  - title: The busiest minutes
    query: >-
      SELECT window_start, rank, hashtag, tweets, engagement FROM trending_hashtags
      WHERE window_start IN (SELECT window_start FROM trending_hashtags GROUP BY window_start
                             ORDER BY SUM(tweets) DESC, window_start LIMIT 2)
      ORDER BY window_start, rank
  # New posts have no likes yet, so there is no engagement to show.
  - title: Trending now
    run.if: ${network}
    interval.ms: 5000
    query: >-
      SELECT window_start, rank, hashtag, tweets FROM trending_hashtags
      WHERE window_start = (SELECT MAX(window_start) FROM trending_hashtags)
      ORDER BY rank
