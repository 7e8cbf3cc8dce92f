# Tweets of X's API 1.1 as JSON: one in each line, an array, or pages of a search. A long tweet has its whole text in a further field.
layout.connector.class: dev.millrace.connector.files.JsonLinesSourceConnector
json.records.field: statuses
row.max.bytes: 16777216
fields: id,created_at,user,text,likes,replies
field.id.path: id_str,id
field.id.type: int64
field.created_at.path: created_at
field.created_at.type: int64
field.created_at.format: EEE MMM dd HH:mm:ss Z yyyy
field.created_at.optional: false
field.user.path: user.screen_name
field.text.path: extended_tweet.full_text,full_text,text
field.text.optional: false
field.likes.path: favorite_count
field.likes.type: int32
field.likes.default: "0"
field.replies.path: reply_count
field.replies.type: int32
field.replies.default: "0"
timestamp.field: created_at
