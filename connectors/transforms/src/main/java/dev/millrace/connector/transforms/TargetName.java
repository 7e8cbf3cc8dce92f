package dev.millrace.connector.transforms;

import dev.millrace.rows.contract.TableTransform;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.ConnectRecord;
import org.apache.kafka.connect.errors.DataException;

/**
 * Makes a record's topic the name of a table, index or file: without a prefix, and with an underscore for each character
 * but letters and digits. Unlike a RegexRouter, it lets no two topics share a name. One thread only.
 */
public final class TargetName<R extends ConnectRecord<R>> extends RecordPlugin implements TableTransform<R> {

    private static final String PREFIX = "prefix.regex";
    private static final Pattern SPECIAL = Pattern.compile("[^a-zA-Z0-9]");

    private final Map<String, String> targetsByTopic = new HashMap<>();

    /** By the target in lower case, since most databases ignore the case. */
    private final Map<String, String> topicsByTarget = new HashMap<>();

    private Pattern prefix = Pattern.compile("");

    @Override
    public ConfigDef config() {
        return new ConfigDef()
                .define(
                        PREFIX,
                        ConfigDef.Type.STRING,
                        "",
                        parsedBy(Pattern::compile),
                        ConfigDef.Importance.HIGH,
                        "A regular expression for the beginning of a topic's name, which is left out.");
    }

    @Override
    void configure(AbstractConfig config) {
        prefix = Pattern.compile("^(?:" + config.getString(PREFIX) + ")");
    }

    @Override
    public R apply(R record) {
        String target = targetsByTopic.get(record.topic());
        return record.newRecord(
                target == null ? add(record.topic()) : target,
                record.kafkaPartition(),
                record.keySchema(),
                record.key(),
                record.valueSchema(),
                record.value(),
                record.timestamp(),
                record.headers());
    }

    @Override
    public boolean keepsTopics() {
        return false;
    }

    @Override
    public boolean onlyRenamesTopics() {
        return true;
    }

    private String add(String topic) {
        String target = SPECIAL.matcher(prefix.matcher(topic).replaceFirst("")).replaceAll("_");
        String other = topicsByTarget.putIfAbsent(target.toLowerCase(Locale.ROOT), topic);
        if (other != null) {
            throw new DataException("the topics " + other + " and " + topic + " would both be written to " + target
                    + ": give each a sink and a target of its own");
        }
        targetsByTopic.put(topic, target);
        return target;
    }
}
