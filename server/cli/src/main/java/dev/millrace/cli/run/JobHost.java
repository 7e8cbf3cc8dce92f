package dev.millrace.cli.run;

import static java.util.Objects.requireNonNull;

import dev.millrace.cli.access.BrokerAccess;
import dev.millrace.connect.plugin.NearestName;
import dev.millrace.pipeline.code.PluginClassPath;
import dev.millrace.pipeline.declaration.Format;
import dev.millrace.pipeline.declaration.Pipeline;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.server.UserError;
import dev.millrace.streams.Job;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.StreamsConfig;
import dev.millrace.streams.Topology;
import dev.millrace.streams.UncaughtExceptionHandler;
import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kafka.KafkaJob;
import dev.millrace.streams.plan.InternalTopics;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.jspecify.annotations.Nullable;

/** Creates a pipeline's jobs from their classes and runs them in this process. */
final class JobHost {

    /** Short, so that a killed and restarted job does not wait long for its former member. */
    private static final int SESSION_TIMEOUT_MS = 6_000;

    /** The time in which a job finds topics that other parts of the run create. */
    private static final int METADATA_AGE_MS_MAX = 3_000;

    /** A job notices a request to commit or to stop only between two polls. */
    private static final int FINITE_POLL_MS = 20;

    /** A transaction costs requests for each partition that a job writes. A longer one would keep the sinks waiting. */
    private static final int FINITE_TRANSACTION_MS = 400;

    /** A run that ends by itself would otherwise never end if the error stays, as that of a missing class does. */
    private static final int FINITE_REPLACEMENTS_MAX = 2;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    /** The serde keeps the schemas of this URL in memory. */
    private static final String REGISTRY_OF_CHECKS = "mock://check";

    private final String pipeline;
    private final Format format;
    private final URLClassLoader classes;
    private final boolean finite;

    /** @param finite whether the run ends by itself */
    JobHost(Pipeline pipeline, URLClassLoader classes, boolean finite) {
        this.finite = finite;
        this.pipeline = pipeline.name();
        this.format = pipeline.format();
        this.classes = classes;
    }

    /**
     * Creates the job and its topology once, to check them.
     *
     * @throws UserError when the class is missing or no job, or when its name or settings are wrong
     */
    void check(String name, Pipeline.Job job) {
        Topics.requireValid(
                "job " + name, applicationId(name, job)); // The names of the job's own topics begin with it.
        // The log is still on the terminal. The job's start repeats these lines in the log file.
        var levels = new HashMap<Logger, Level>();
        for (String library : List.of("org.apache.kafka.streams", "dev.millrace.streams.kafka")) {
            Logger logger = Logger.getLogger(library);
            levels.put(logger, logger.getLevel());
            logger.setLevel(Level.OFF);
        }
        try {
            withJobClasses(() -> create(name, job, BrokerAccess.of("127.0.0.1:0"), REGISTRY_OF_CHECKS, Path.of("")))
                    .close();
        } finally {
            levels.forEach(Logger::setLevel);
        }
    }

    /** Creates a job without starting it. {@code registryUrl} is the schema registry of a job that names none. */
    RunningJob prepare(String name, Pipeline.Job job, BrokerAccess brokers, @Nullable String registryUrl, Path data) {
        JobClients.requireNoForeignLogin(name, brokers, job.config());
        return withJobClasses(() -> create(name, job, brokers, registryUrl, data));
    }

    void start(RunningJob job) {
        withJobClasses(() -> {
            job.start();
            return job;
        });
    }

    /** Lets settings name classes of the job, such as serdes. The job's threads inherit the loader. */
    private RunningJob withJobClasses(Supplier<RunningJob> work) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(classes);
        try {
            return work.get();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private RunningJob create(
            String name, Pipeline.Job job, BrokerAccess brokers, @Nullable String registryUrl, Path data) {
        Map<String, Object> config = config(name, job, brokers.bootstrapServers(), data);
        try {
            Class<?> type = Class.forName(requireNonNull(job.className()), true, classes);
            var context = new JobContext(name, job.settings(), JobRegistry.serdeSettings(job, registryUrl));
            if (Job.class.isAssignableFrom(type)) {
                var made = (Job) type.getConstructor().newInstance();
                Topology topology = made.build(context);
                config.putAll(JobClients.settings(brokers, config));
                JobRegistry.addTo(config, context);
                if (format != Format.UNSET) {
                    config.putIfAbsent(StreamsConfig.FORMAT_CONFIG, format.text());
                }
                var application = new StreamsApplication(topology, config);
                if (finite) {
                    application.setUncaughtExceptionHandler(replacingFewThreads());
                }
                var topics = new JobTopics(
                        topology.sourceTopics(),
                        List.of(),
                        topology.sinkTopics(),
                        topology.tableTopics(),
                        topology.globalTopics(),
                        new InternalTopics("", topology.plan()).watermarkPlan().mergesInputs());
                return new RunningJob(
                        new Application(name, application, application::close),
                        topics,
                        topology.holdsResults(),
                        topology.plan().hasBackfills());
            }
            if (KafkaJob.class.isAssignableFrom(type)) {
                var made = new ObservedKafkaJob((KafkaJob) type.getConstructor().newInstance(), brokers);
                return new RunningJob(KafkaJobs.create(made, context, config), made.topics(), false, false);
            }
            throw new UserError("job " + name + ": " + job.className() + " does not implement " + Job.class.getName()
                    + " or " + KafkaJob.class.getName());
        } catch (ClassNotFoundException e) {
            throw new UserError(
                    "job " + name + ": no class " + job.className()
                            + " on the pipeline's classpath"
                            + NearestName.of(requireNonNull(job.className()), PluginClassPath.classNames(classes))
                                    .map(near -> " (did you mean " + near + "?)")
                                    .orElse("")
                            + ": correct class: or classpath:, or build the job",
                    e);
        } catch (IllegalArgumentException | ConfigException | TopologyException e) {
            throw new UserError("job " + name + ": " + e.getMessage(), e);
        } catch (LinkageError e) {
            throw new UserError(
                    "job " + name + ": " + job.className() + " can't be loaded (" + e
                            + "): add what it needs to classpath:",
                    e);
        } catch (ReflectiveOperationException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new UserError(
                    "job " + name + ": " + job.className() + " can't be made: it needs a public constructor without "
                            + "arguments that does not fail (" + cause + ")",
                    cause);
        } catch (RuntimeException e) {
            StackTraceElement place = Stream.of(e.getStackTrace())
                    .filter(frame -> frame.getClassName().equals(job.className()))
                    .findFirst()
                    .orElseThrow(() -> e);
            throw new UserError("job " + name + " failed at " + place + ": " + e, e);
        }
    }

    private static UncaughtExceptionHandler replacingFewThreads() {
        var failures = new AtomicInteger();
        return error -> failures.incrementAndGet() > FINITE_REPLACEMENTS_MAX
                ? UncaughtExceptionHandler.Response.SHUTDOWN_CLIENT
                : UncaughtExceptionHandler.DEFAULT.handle(error);
    }

    /** Returns the job's consumer group, wherever the job runs. */
    String applicationId(String name, Pipeline.Job job) {
        return job.config().getOrDefault(StreamsConfig.APPLICATION_ID_CONFIG, pipeline + "-" + name);
    }

    private Map<String, Object> config(String name, Pipeline.Job job, String bootstrapServers, Path data) {
        Map<String, Object> config = new HashMap<>();
        config.put(StreamsConfig.STATE_DIR_CONFIG, data.resolve("state").toString());
        config.put("consumer.session.timeout.ms", SESSION_TIMEOUT_MS);
        config.put("consumer.heartbeat.interval.ms", SESSION_TIMEOUT_MS / 3);
        config.put("metadata.max.age.ms", METADATA_AGE_MS_MAX);
        if (finite) {
            config.put("poll.ms", FINITE_POLL_MS);
            if (StreamsConfig.EXACTLY_ONCE_V2.equals(job.config().get(StreamsConfig.PROCESSING_GUARANTEE_CONFIG))) {
                config.put(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG, FINITE_TRANSACTION_MS);
            }
        }
        config.putAll(job.config());
        config.put(StreamsConfig.APPLICATION_ID_CONFIG, applicationId(name, job));
        config.put(StreamsConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        return config;
    }

    /** A job of either API. {@code stop} closes it within a timeout. */
    record Application(String name, StreamsApplication application, Consumer<Duration> stop) implements AutoCloseable {

        @Override
        public void close() {
            stop.accept(STOP_TIMEOUT);
        }

        void abandon() {
            stop.accept(Duration.ZERO);
        }
    }
}
