package dev.millrace.cli.run;

import dev.millrace.server.UserError;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.config.Settings;
import dev.millrace.streams.kafka.KafkaJob;
import dev.millrace.streams.kafka.MillraceStreams;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.streams.StreamsConfig;

/** Creates the applications of {@link KafkaJob}s. A class of its own, so that other runs load nothing of Kafka Streams. */
final class KafkaJobs {

    /** A run ends when its input is committed. With Kafka's default, each stage would add 30 seconds. */
    private static final long COMMIT_INTERVAL_MS = 100;

    private KafkaJobs() {}

    static JobHost.Application create(KafkaJob job, JobContext context, Map<String, Object> settings) {
        var config = new Properties();
        config.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, COMMIT_INTERVAL_MS);
        config.put(Settings.INPUT_TOPICS_WAIT_MS, -1); // A job starts before the sources that create its input.
        config.putAll(settings);
        try {
            var streams = new MillraceStreams(job.build(context, config), config);
            return new JobHost.Application(context.name(), streams.application(), streams::close);
        } catch (KafkaException e) {
            throw new UserError("job " + context.name() + ": " + e.getMessage(), e);
        }
    }
}
