package dev.millrace.connector.files.confluent;

import dev.millrace.connector.parquet.sink.ParquetSinkFormat;
import dev.millrace.connector.storage.sink.SinkFormat;
import dev.millrace.connector.storage.sink.SinkSettings;
import dev.millrace.connector.support.ForeignSettings;
import dev.millrace.connector.support.SettingException;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;

/** Translates the settings of Confluent's S3 sink. */
final class SinkTranslation {

    static final String BUCKET = "s3.bucket.name";

    private static final String FOLDER = "topics.dir";
    private static final String FORMAT = "format.class";
    private static final String SCHEDULE_MS = "rotate.schedule.interval.ms";
    private static final String PARTITIONER = "partitioner.class";
    private static final String COMPRESSION = "s3.compression.type";
    private static final String DECIMALS = "json.decimal.format";
    private static final String DELIMITER = "file.delim";
    private static final String OFFSET_WIDTH = "filename.offset.zero.pad.width";

    private static final String JSON = "io.confluent.connect.s3.format.json.JsonFormat";
    private static final String PARQUET = "io.confluent.connect.s3.format.parquet.ParquetFormat";
    private static final String PARTITIONERS = "io.confluent.connect.storage.partitioner.";
    private static final String DAILY = "'year'=YYYY/'month'=MM/'day'=dd";
    private static final long NEVER_MS = Long.MAX_VALUE / 4;

    private static final ForeignSettings SETTINGS = new ForeignSettings(ParquetSinkFormat.DEFINITION)
            .without(
                    SinkSettings.OUTPUT_PATH,
                    SinkSettings.FILE_NAME,
                    SinkSettings.MAX_RECORDS,
                    SinkSettings.TABLE_TOPICS,
                    SinkSettings.PARTS,
                    SinkSettings.FIELDS,
                    SinkSettings.NESTED)
            .withDefault(SinkSettings.TIME_EXTRACTOR, "Wallclock")
            .define(
                    BUCKET,
                    ConfigDef.Type.STRING,
                    ConfigDef.NO_DEFAULT_VALUE,
                    new ConfigDef.NonEmptyString(),
                    "The bucket.")
            .define(FOLDER, ConfigDef.Type.STRING, "topics", null, "The folder in the bucket.")
            .define(
                    FORMAT,
                    ConfigDef.Type.STRING,
                    ConfigDef.NO_DEFAULT_VALUE,
                    ConfigDef.ValidString.in(JSON, PARQUET),
                    "Confluent's JsonFormat or ParquetFormat.")
            .define(
                    SinkSettings.FLUSH_SIZE,
                    ConfigDef.Type.INT,
                    ConfigDef.NO_DEFAULT_VALUE,
                    ConfigDef.Range.atLeast(1),
                    "The number of records in all open files of a partition after which they are finished.")
            .define(
                    SinkSettings.ROTATE_MS,
                    ConfigDef.Type.LONG,
                    -1L,
                    null,
                    "The age at which a file is finished, in milliseconds; -1 for any.")
            .define(SCHEDULE_MS, ConfigDef.Type.LONG, -1L, null, "The same. The shorter one counts.")
            .define(
                    PARTITIONER,
                    ConfigDef.Type.STRING,
                    PARTITIONERS + "DefaultPartitioner",
                    null,
                    "Confluent's default, field, time-based, daily or hourly partitioner.")
            .define(
                    COMPRESSION,
                    ConfigDef.Type.STRING,
                    "none",
                    ConfigDef.CaseInsensitiveValidString.in("none", "gzip", "zstd"),
                    "The compression of JSON files.")
            .define(
                    DECIMALS,
                    ConfigDef.Type.STRING,
                    "BASE64",
                    ConfigDef.CaseInsensitiveValidString.in("BASE64", "NUMERIC"),
                    "The form of decimals in JSON.")
            .define(
                    DELIMITER,
                    ConfigDef.Type.STRING,
                    "+",
                    null,
                    "The text between topic, partition and offset in a file's name.")
            .define(
                    OFFSET_WIDTH,
                    ConfigDef.Type.INT,
                    10,
                    ConfigDef.Range.between(0, 99),
                    "The digits of the offset in a file's name.")
            .define(
                    SinkSettings.NULL_VALUES,
                    ConfigDef.Type.STRING,
                    "fail",
                    ConfigDef.CaseInsensitiveValidString.in("fail", "ignore"),
                    "The handling of a record without a value: fail or ignore.")
            .withoutEffect(
                    "storage.class",
                    "locale",
                    "retry.backoff.ms",
                    "schemas.cache.config",
                    "schema.cache.size",
                    "schema.generator.class",
                    "connect.meta.data",
                    "enhanced.avro.schema.support",
                    "avro.codec",
                    "s3.compression.level",
                    "s3.wan.mode",
                    "s3.send.digest",
                    "s3.http.send.expect.continue",
                    "s3.elastic.buffer.enable",
                    "s3.elastic.buffer.init.capacity",
                    "max.files.scan.limit",
                    "max.write.duration.ms",
                    "partitioner.max.open.files",
                    "rotate.file.on.partition.change",
                    "report.null.values.to.dlq",
                    "keys.format.class",
                    "headers.format.class")
            .lacking("schema.compatibility", ConfigDef.Type.STRING, "set NONE: each record keeps its schema", "NONE")
            .lacking("directory.delim", ConfigDef.Type.STRING, "remove it", "/")
            .lacking(
                    "store.kafka.keys",
                    ConfigDef.Type.BOOLEAN,
                    "use ParquetSinkConnector or JsonLinesSinkConnector with format.output.fields",
                    "false")
            .lacking(
                    "store.kafka.headers",
                    ConfigDef.Type.BOOLEAN,
                    "use ParquetSinkConnector or JsonLinesSinkConnector with format.output.fields",
                    "false")
            .lacking("s3.object.tagging", ConfigDef.Type.BOOLEAN, "remove it", "false")
            .lacking(
                    "s3.schema.partition.affix.type",
                    ConfigDef.Type.STRING,
                    "route the records to a topic for each schema",
                    "NONE")
            .lacking("s3.sse.customer.key", ConfigDef.Type.PASSWORD, "use s3.sse.kms.key.id")
            .lacking("s3.proxy.url", ConfigDef.Type.STRING, "set HTTPS_PROXY for the worker")
            .lacking(
                    "s3.credentials.provider.class",
                    ConfigDef.Type.STRING,
                    "name a role in an AWS profile of the worker",
                    "com.amazonaws.auth.DefaultAWSCredentialsProviderChain",
                    "software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider");

    static final ConfigDef DEFINITION = SETTINGS.definition();

    private SinkTranslation() {}

    static SinkFormat format(Map<String, String> given) {
        Map<String, String> own = SETTINGS.complete(given);
        var theirs = new AbstractConfig(DEFINITION, own, false);
        own.put(SinkSettings.OUTPUT_PATH, "s3://" + theirs.getString(BUCKET) + "/" + theirs.getString(FOLDER));
        own.put(
                SinkSettings.ROTATE_MS,
                Long.toString(LongStream.of(theirs.getLong(SinkSettings.ROTATE_MS), theirs.getLong(SCHEDULE_MS))
                        .filter(ms -> ms > 0)
                        .min()
                        .orElse(NEVER_MS)));
        own.remove(SinkSettings.TIMEZONE, "");
        String name = "{{topic}}/" + partition(theirs, own)
                + String.join(
                        theirs.getString(DELIMITER),
                        "{{topic}}",
                        "{{partition}}",
                        "{{start_offset:width=" + Math.max(1, theirs.getInt(OFFSET_WIDTH)) + "}}");
        if (theirs.getString(FORMAT).equals(PARQUET)) {
            own.put(
                    SinkSettings.FILE_NAME,
                    name + codecExtension(theirs.getString("parquet.codec").toLowerCase(Locale.ROOT)) + ".parquet");
            return new ParquetSinkFormat(own);
        }
        own.put(SinkSettings.FILE_NAME, name + ".json");
        own.put(SinkSettings.COMPRESSION, theirs.getString(COMPRESSION));
        return new ConverterLines(own, theirs.getString(DECIMALS));
    }

    private static String codecExtension(String codec) {
        return switch (codec) {
            case "none" -> "";
            case "gzip" -> ".gz";
            default -> "." + codec;
        };
    }

    /** Keeps only the settings of the chosen partitioner, and returns the template's own folder. */
    private static String partition(AbstractConfig theirs, Map<String, String> own) {
        Map<String, String> given = Map.copyOf(own);
        own.keySet().removeAll(Set.of(SinkSettings.FOLDER_FIELDS, SinkSettings.PATH_FORMAT, SinkSettings.DURATION_MS));
        switch (theirs.getString(PARTITIONER).replace(PARTITIONERS, "")) {
            case "DefaultPartitioner" -> {
                return "partition={{partition}}/";
            }
            case "FieldPartitioner" -> keep(given, own, SinkSettings.FOLDER_FIELDS);
            case "TimeBasedPartitioner" -> keep(given, own, SinkSettings.PATH_FORMAT, SinkSettings.DURATION_MS);
            case "DailyPartitioner" -> own.put(SinkSettings.PATH_FORMAT, DAILY);
            case "HourlyPartitioner" -> own.put(SinkSettings.PATH_FORMAT, DAILY + "/'hour'=HH");
            default ->
                throw new SettingException(
                        PARTITIONER,
                        "choose DefaultPartitioner, FieldPartitioner, TimeBasedPartitioner, DailyPartitioner or HourlyPartitioner of "
                                + PARTITIONERS + "*");
        }
        return "";
    }

    private static void keep(Map<String, String> given, Map<String, String> own, String... settings) {
        for (String setting : settings) {
            String value = given.getOrDefault(setting, "");
            if (value.isBlank()) {
                throw new SettingException(setting, "is needed with this " + PARTITIONER);
            }
            own.put(setting, value);
        }
    }
}
