package dev.millrace.connect.job;

import dev.millrace.connect.worker.answer.StateForecast;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.connect.connector.Connector;

/** A job whose tasks are its instances. All have the same config, and divide the input through a consumer group. */
public abstract class AbstractJobConnector extends Connector {

    /** The digests of the job's code, separated by commas. Absent for a class of the worker. */
    public static final String CODE = "job.code";

    /** The prefix of the job's own settings. The worker passes them on unread. */
    public static final String SETTINGS_PREFIX = "job.settings.";

    /** The prefix of the settings of the job's library and its Kafka clients. */
    public static final String CONFIG_PREFIX = "job.config.";

    /** The job's consumer group, which also names the folder of its state. */
    public static final String APPLICATION_ID = CONFIG_PREFIX + "application.id";

    /** The sources and jobs that write the job's input. Only a job with this setting catches up: after those, and after its own work. */
    public static final String INPUT_FROM = "job.input.from";

    private Map<String, String> config = Map.of();

    @Override
    public abstract Class<? extends AbstractJobTask> taskClass();

    /**
     * Returns the state that the job would continue with a config. Changes nothing, and loads none of the job's code.
     *
     * @param readers creates consumers without a group
     */
    public abstract StateForecast forecast(
            Map<String, String> config, Admin admin, Supplier<Consumer<byte[], byte[]>> readers);

    /** Returns a config with which the job agrees to leave these of its topics behind. */
    public abstract Map<String, String> discarding(Map<String, String> config, List<String> topics);

    /** Returns whether a commit's metadata tells that the job has yet to send results of the records before it. */
    public boolean holdsResults(OffsetAndMetadata commit) {
        return false;
    }

    /** Returns the reason for which a job's offsets can't be changed. */
    public static String offsetsRefusal(String name) {
        return name + " is a job, whose state must match its offsets: use millrace recompute " + name;
    }

    @Override
    public final void start(Map<String, String> config) {
        this.config = Map.copyOf(config);
    }

    @Override
    public final List<Map<String, String>> taskConfigs(int instances) {
        return Collections.nCopies(instances, config);
    }

    @Override
    public final void stop() {}
}
