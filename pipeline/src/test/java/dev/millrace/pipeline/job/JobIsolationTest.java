package dev.millrace.pipeline.job;

import static dev.millrace.pipeline.job.JobCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.connect.worker.answer.RunState;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.management.ObjectName;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs jobs whose classes are not the worker's. Public, because they report their loaders here. */
@Tag("long")
public class JobIsolationTest {
    public static final List<WeakReference<ClassLoader>> LOADERS = new CopyOnWriteArrayList<>();

    private static final String DIGEST = "0".repeat(64);
    private static final int VERSIONS = 3;

    private static final String SOURCE = """
            import dev.millrace.pipeline.job.JobIsolationTest;
            import dev.millrace.streams.*;
            import dev.millrace.streams.serde.JsonSerde;

            public class Jobs {
                public record Order(String id) {}

                static String touch(String value) {
                    if (value.equals("exit")) {
                        System.exit(3);
                    }
                    JobIsolationTest.LOADERS.add(new java.lang.ref.WeakReference<>(Jobs.class.getClassLoader()));
                    return new String(JsonSerde.of(Order.class).serializer().serialize("", new Order(value)));
                }

                public static class Own implements Job {
                    public Topology build(JobContext context) {
                        var builder = new StreamsBuilder();
                        builder.<String, String>stream(context.name() + "-in")
                                .mapValues(value -> new Order(touch(value)))
                                .groupByKey()
                                .aggregate(() -> new Order(""), (key, order, last) -> order,
                                        dev.millrace.streams.kstream.Materialized.with(null, JsonSerde.of(Order.class)))
                                .toStream()
                                .mapValues(Order::id)
                                .to(context.name() + "-out");
                        return builder.build();
                    }
                }

                public static class Kafka implements dev.millrace.streams.kafka.KafkaJob {
                    public org.apache.kafka.streams.Topology build(JobContext context, java.util.Properties config) {
                        var builder = new org.apache.kafka.streams.StreamsBuilder();
                        builder.<String, String>stream(context.name() + "-in")
                                .mapValues(Jobs::touch)
                                .groupByKey()
                                .reduce((last, order) -> order)
                                .toStream()
                                .to(context.name() + "-out");
                        return builder.build(config);
                    }
                }
            }
            """;

    private static JobCluster cluster;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Path classes = Files.createDirectory(folder.resolve("classes"));
        Path source = Files.writeString(classes.resolve("Jobs.java"), SOURCE);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();
        cluster = new JobCluster(folder);
        cluster.worker.worker().code().provide(DIGEST, classes);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static void deploy(String name, String className, int version) {
        Map<String, String> config = JobCluster.config(name, className, 1);
        config.put("job.code", DIGEST);
        config.put("job.settings.version", Integer.toString(version));
        cluster.worker.put(name, config);
        cluster.awaitInstances(name, 1, RunState.RUNNING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Own", "Kafka"})
    void changed_and_deleted_jobs_leave_no_classes_threads_or_metrics(String api) throws Exception {
        String name = "changed" + api;
        LOADERS.clear();
        cluster.createTopics(name);
        for (int version = 1; version <= VERSIONS; version++) {
            deploy(name, "Jobs$" + api, version);
            cluster.send(name, "a");
            until(() -> cluster.processed(name) == 1);
        }

        cluster.worker.delete(name);

        assertThat(LOADERS).hasSize(VERSIONS);
        until(() -> {
            System.gc();
            return LOADERS.stream().allMatch(loader -> loader.get() == null);
        });
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().contains(name));
        assertThat(ManagementFactory.getPlatformMBeanServer().queryNames(ObjectName.WILDCARD, null))
                .noneMatch(bean -> bean.toString().contains("id=" + name));
    }

    @Test
    void a_call_of_exit_fails_the_task_and_not_the_worker() throws Exception {
        cluster.createTopics("exiting");
        deploy("exiting", "Jobs$Own", 1);

        cluster.send("exiting", "exit");

        cluster.awaitInstances("exiting", 1, RunState.FAILED);
        assertThat(cluster.worker.status("exiting").tasks().get(0).trace()).contains("Jobs called exit(3)");
    }
}
