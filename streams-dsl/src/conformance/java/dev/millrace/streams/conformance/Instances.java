package dev.millrace.streams.conformance;

import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.Topology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;

/** The instances of one application in a test. */
final class Instances implements AutoCloseable {

    private final TestCluster cluster;
    private final Topology topology;
    private final Map<String, Object> settings = new HashMap<>();
    private final List<StreamsApplication> created = new ArrayList<>();

    Instances(TestCluster cluster, Topology topology, Map<String, ?> own) {
        this.cluster = cluster;
        this.topology = topology;
        settings.put("application.id", "app-" + UUID.randomUUID().toString().substring(0, 8));
        settings.put("bootstrap.servers", cluster.bootstrap());
        settings.put("heartbeat.interval.ms", 100);
        settings.put("poll.ms", 20);
        settings.putAll(own);
    }

    /** Creates an instance. One with the name of an earlier one has its local state. */
    StreamsApplication create(String name) {
        settings.put("state.dir", cluster.folder(name).toString());
        var instance = new StreamsApplication(topology, settings);
        created.add(instance);
        return instance;
    }

    StreamsApplication start(String name) {
        StreamsApplication instance = create(name);
        instance.start();
        return instance;
    }

    /** Waits until each of the instances runs some of the tasks. */
    static void awaitTasks(int tasks, StreamsApplication... instances) {
        Awaitility.await("tasks shared").until(() -> {
            IntSummaryStatistics running = Arrays.stream(instances)
                    .mapToInt(instance -> instance.metrics().tasksRunning())
                    .summaryStatistics();
            return running.getMin() > 0 && running.getSum() == tasks;
        });
    }

    @Override
    public void close() {
        created.forEach(StreamsApplication::close);
    }
}
