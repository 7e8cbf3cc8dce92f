package dev.millrace.connect.plugin;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Names the plugins that run under the class names of Confluent's, where those are not installed. */
public final class StandIns {

    /** By Confluent's class name. Each stand-in has the settings and defaults of that class. */
    static final Map<String, String> CLASS_NAMES = Map.of(
            "io.confluent.connect.avro.AvroConverter",
            "dev.millrace.schemas.converter.AvroConverter",
            "io.confluent.connect.jdbc.JdbcSourceConnector",
            "dev.millrace.connector.jdbc.confluent.ConfluentJdbcSourceConnector",
            "io.confluent.connect.jdbc.JdbcSinkConnector",
            "dev.millrace.connector.jdbc.confluent.ConfluentJdbcSinkConnector",
            "io.confluent.connect.elasticsearch.ElasticsearchSinkConnector",
            "dev.millrace.connector.elasticsearch.confluent.ConfluentElasticsearchSinkConnector",
            "io.confluent.connect.s3.S3SinkConnector",
            "dev.millrace.connector.files.confluent.ConfluentS3SinkConnector");

    private StandIns() {}

    /** Returns the one line for the user about the stand-ins among a connector's plugins; empty if there are none. */
    public static Optional<String> notice(Collection<Plugin> plugins) {
        List<String> names = plugins.stream()
                .filter(Plugin::isStandIn)
                .map(Plugin::publicName)
                .distinct()
                .toList();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(String.join(" and ", names)
                + (names.size() == 1
                        ? " is not installed, so Millrace's own runs in its place"
                        : " are not installed, so Millrace's own run in their place")
                + ", with Confluent's settings and defaults");
    }
}
