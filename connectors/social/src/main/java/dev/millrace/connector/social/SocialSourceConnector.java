package dev.millrace.connector.social;

import dev.millrace.connector.social.source.RecordWriter;
import dev.millrace.connector.social.source.SocialSettings;
import dev.millrace.connector.social.source.SocialSourceConfig;
import dev.millrace.connector.social.source.SystemTime;
import dev.millrace.connector.social.source.feed.Cursor;
import dev.millrace.connector.social.source.feed.Json;
import dev.millrace.connector.social.source.http.ApiClient;
import dev.millrace.connector.support.OneTaskSource;
import dev.millrace.rows.contract.Table;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.ExactlyOnceSupport;

/** Reads new posts from Bluesky, Mastodon or X. A feed is one connection, so there is one task. */
public final class SocialSourceConnector extends OneTaskSource {

    @Override
    public Class<? extends Task> taskClass() {
        return SocialSourceTask.class;
    }

    @Override
    public ConfigDef config() {
        return SocialSettings.definition();
    }

    /** Checks the settings without a connection. */
    @Override
    protected Map<String, String> checked(Map<String, String> settings) {
        new SocialSourceConfig(settings);
        return settings;
    }

    @Override
    public List<Table> describe(Map<String, String> settings) {
        return List.of(RecordWriter.describe(new SocialSourceConfig(settings)));
    }

    /** Without backfill, X does not repeat the posts of an aborted transaction. */
    @Override
    public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> settings) {
        // A worker also asks with wrong settings. Validation reports those.
        boolean valid = validate(settings).configValues().stream()
                .allMatch(value -> value.errorMessages().isEmpty());
        return valid && !new SocialSourceConfig(settings).replays()
                ? ExactlyOnceSupport.UNSUPPORTED
                : ExactlyOnceSupport.SUPPORTED;
    }

    /** Accepts removed offsets, and any cursor of the configured feed. */
    @Override
    public boolean alterOffsets(Map<String, String> settings, Map<Map<String, ?>, Map<String, ?>> offsets) {
        offsets.forEach((partition, offset) -> {
            if (offset != null) {
                Map<String, String> own = partitionOf(new SocialSourceConfig(settings));
                if (!own.equals(partition)) {
                    throw new ConnectException(
                            "partition " + partition + " is not this connector's: use " + Json.write(own));
                }
                Cursor.fromOffset(offset);
            }
        });
        return true;
    }

    private static Map<String, String> partitionOf(SocialSourceConfig config) {
        var time = new SystemTime();
        try (ApiClient client = config.newClient(time)) {
            return config.newFeed(client, time).partition();
        }
    }
}
