package dev.millrace.pipeline.job;

import com.fasterxml.jackson.databind.type.TypeFactory;
import dev.millrace.connect.plugin.PluginExitError;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.code.OutputType;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.rows.Causes;
import dev.millrace.streams.Job;
import dev.millrace.streams.JobContext;
import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.Topology;
import dev.millrace.streams.UncaughtExceptionHandler;
import dev.millrace.streams.config.KnownKeys;
import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.kafka.KafkaJob;
import dev.millrace.streams.plan.InternalTopics;
import dev.millrace.streams.plan.OutputKeys;
import dev.millrace.streams.plan.TopicLayout;
import dev.millrace.streams.record.DeclaredType;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * The application of a job of either API, not yet started.
 *
 * @param config the complete one
 * @param close closes the application within a timeout
 * @param namesCauses whether the job's operators say why they drop a record
 * @param schemaChanges as in {@link SqlJob#schemaChanges}; 0 for a job in Java
 * @param topology describes the job with the present names of its topics
 */
record BuiltJob(
        StreamsApplication application,
        Map<?, ?> config,
        Consumer<Duration> close,
        JobInspection inspection,
        boolean namesCauses,
        LongSupplier schemaChanges,
        Function<TopicLayout, JobTopology> topology) {

    BuiltJob {
        // Jackson's global cache would keep the job's classes.
        close = close.andThen(timeout -> TypeFactory.defaultInstance().clearCache());
    }

    /**
     * Creates a job from its class. Call it with the job's loader as the thread's, since settings may name classes such as serdes.
     *
     * @throws PipelineException when the class is missing or no job, or when its settings are wrong
     */
    static BuiltJob of(JobConfig job, ClassLoader classes, JobEnvironment environment) {
        return of(job, classes, environment, Map.of());
    }

    static BuiltJob of(
            JobConfig job, ClassLoader classes, JobEnvironment environment, Map<String, OutputType> outputs) {
        String subject = "job " + job.name() + ": ";
        try {
            Class<?> type = Class.forName(job.className(), true, classes);
            if (Job.class.isAssignableFrom(type)) {
                Map<String, DeclaredType> streams = new HashMap<>();
                outputs.forEach((topic, stream) -> streams.put(topic, stream.load(classes)));
                return of((Job) type.getConstructor().newInstance(), job, environment, streams);
            }
            if (KafkaJob.class.isAssignableFrom(type)) {
                return KafkaJobs.build((KafkaJob) type.getConstructor().newInstance(), job, environment);
            }
            throw new PipelineException(subject + job.className() + " does not implement " + Job.class.getName()
                    + " or " + KafkaJob.class.getName());
        } catch (PipelineException e) {
            throw e;
        } catch (ClassNotFoundException e) {
            throw new PipelineException(
                    subject + "no class " + job.className()
                            + " in the job's code: correct class: or classpath:, or build the job",
                    e);
        } catch (IllegalArgumentException | KafkaException | TopologyException | PluginExitError e) {
            throw new PipelineException(subject + JobFrames.prefix(e, job.className()) + e.getMessage(), e);
        } catch (LinkageError e) {
            throw new PipelineException(
                    subject + job.className() + " can't be loaded (" + e + "): add what it needs to classpath:", e);
        } catch (ReflectiveOperationException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new PipelineException(
                    subject + job.className() + " can't be made: it needs a public constructor without "
                            + "arguments that does not fail (" + cause + ")",
                    cause);
        } catch (RuntimeException e) {
            String place = JobFrames.place(e, job.className()).orElseThrow(() -> e);
            throw new PipelineException("job " + job.name() + " failed at " + place + ": " + e, e);
        }
    }

    private static BuiltJob of(
            Job instance, JobConfig job, JobEnvironment environment, Map<String, DeclaredType> streams) {
        JobContext context = environment.context(job);
        Topology topology = instance.build(context);
        Map<String, Object> config = environment.config(job);
        environment.complete(config, context, KnownKeys.SERDE_PREFIX);
        var application = new StreamsApplication(topology, config);
        application.setUncaughtExceptionHandler(replacingThreads(job.threadReplacementsMax()));
        boolean hasSerdes = config.containsKey("default.key.serde") || config.containsKey("default.value.serde");
        var topics = new JobTopics(
                topology.sourceTopics(),
                List.of(),
                topology.sinkTopics(),
                topology.tableTopics(),
                topology.globalTopics(),
                application.topics().watermarkPlan().mergesInputs(),
                topology.sinkTopics().stream()
                        .collect(Collectors.toMap(topic -> topic, topic -> OutputKeys.of(topic, topology.plan()))),
                topology.plan().topicsReadAsTables(),
                !application.topics().watermarkPlan().topics().isEmpty());
        return new BuiltJob(
                application,
                config,
                application::close,
                new JobInspection(
                        topics,
                        topology.holdsResults(),
                        topology.plan().hasBackfills(),
                        JobInspection.isTransactional(config),
                        application.stateOutline(),
                        JobRecords.of(topology, hasSerdes ? Map.of() : streams)),
                true,
                instance instanceof SqlJob query ? query::schemaChanges : () -> 0,
                layout -> JobTopology.of((InternalTopics) layout));
    }

    /**
     * Without a limit on the replacements, a job also waits for its input topics without a limit. A job that the brokers refuse
     * fails, so that its status has the reason.
     */
    private static UncaughtExceptionHandler replacingThreads(int replacementsMax) {
        var failures = new AtomicInteger();
        return error -> !isRefusal(error) && (replacementsMax < 0 || failures.incrementAndGet() <= replacementsMax)
                ? UncaughtExceptionHandler.DEFAULT.handle(error)
                : UncaughtExceptionHandler.Response.SHUTDOWN_CLIENT;
    }

    private static boolean isRefusal(Throwable error) {
        return Causes.of(error)
                .anyMatch(cause -> cause instanceof AuthorizationException || cause instanceof AuthenticationException);
    }
}
