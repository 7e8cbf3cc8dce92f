package dev.millrace.pipeline.job;

import static java.util.Objects.requireNonNull;

import dev.millrace.connect.access.MissingAclException;
import dev.millrace.connect.job.AbstractJobTask;
import dev.millrace.connect.job.JobOrigins;
import dev.millrace.connect.job.JobPulse;
import dev.millrace.connect.job.JobTaskContext;
import dev.millrace.connect.plugin.ContextClassLoader;
import dev.millrace.connect.worker.answer.JobFigures;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.code.JobClassLoader;
import dev.millrace.pipeline.graph.JobTopics;
import dev.millrace.pipeline.sql.SqlJob;
import dev.millrace.rows.Causes;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.HelpPage;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.streams.StreamsApplication;
import dev.millrace.streams.disk.MemoryBudget;
import dev.millrace.streams.errors.RecordFailedException;
import dev.millrace.streams.errors.StreamsException;
import dev.millrace.streams.errors.TopologyException;
import dev.millrace.streams.operator.relation.LostColumnsException;
import dev.millrace.streams.runtime.Hosting;
import dev.millrace.streams.runtime.StreamThread;
import dev.millrace.streams.runtime.input.HostedInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLClassLoader;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** Runs one instance of a streams job on a worker, with a class loader of its own. */
public final class JobTask extends AbstractJobTask {

    /** The worker limits the time of a stop, and then abandons the task. */
    private static final Duration FOREVER = Duration.ofMillis(Long.MAX_VALUE);

    private final LostTables lostTables = new LostTables();
    private @Nullable JobTaskContext context;
    private @Nullable JobOrigins origins;
    private @Nullable URLClassLoader classes;
    private String className = "";
    private String applicationId = "";
    private boolean paused;
    private boolean finite;
    private @Nullable CompletableFuture<Void> endOfInput;

    private volatile @Nullable BuiltJob job;
    private volatile @Nullable JobMeter meter;
    private @Nullable JobView view;
    private volatile boolean abandoned;

    @Override
    public void initialize(JobTaskContext context) {
        this.context = context;
    }

    @Override
    public void start(Map<String, String> taskConfig) {
        JobTaskContext worker = requireNonNull(context);
        JobConfig config = JobConfig.of(taskConfig);
        className = config.className();
        applicationId = config.applicationId();
        var environment = new JobEnvironment(
                worker.bootstrapServers(), worker::clientSettings, worker.schemaRegistrySettings(), worker.stateDir());
        classes = JobClassLoader.of(worker.code());
        // The job's threads inherit the loader.
        try (ContextClassLoader ignored = ContextClassLoader.use(classes)) {
            BuiltJob built = BuiltJob.of(config, classes, environment);
            StreamsApplication application = built.application();
            meter = new JobMeter(built, className.equals(SqlJob.CLASS));
            job = built;
            MemoryBudget memory = worker.stateMemory(
                    MemoryBudget.class,
                    bytes -> new MemoryBudget(bytes, Runtime.getRuntime().maxMemory()));
            JobTopics topics = built.inspection().topics();
            origins = worker.origins(built.config(), topics.inputs(), topics.outputs());
            application.setHosting(new Hosting(memory, worker.instanceId(), inputOf(origins)));
            finite = JobConfig.hasFiniteInput(taskConfig);
            if (finite) {
                application.expectEndOfInput();
            }
            application.setPaused(paused);
            if (!abandoned) {
                application.start();
            }
        } catch (PipelineException | StreamsException e) {
            throw new ConnectException(e.getMessage(), e);
        }
    }

    private static @Nullable HostedInput inputOf(@Nullable JobOrigins origins) {
        return origins == null
                ? null
                : new HostedInput(
                        origins.positions(), origins.mayFollowMirror(), origins::indirectTopics, origins::isOutdated);
    }

    private StreamsApplication application() {
        return requireNonNull(job).application();
    }

    @Override
    public boolean setPaused(boolean wanted) {
        boolean changed = wanted != paused;
        paused = wanted;
        if (job == null) {
            return wanted;
        }
        if (changed) {
            application().setPaused(wanted);
            requestCommit();
        }
        return wanted && application().threads().stream().noneMatch(StreamThread::owesCommit);
    }

    @Override
    public boolean drain() {
        if (finite && requireNonNull(job).inspection().holdsResults()) {
            if (endOfInput == null) {
                endOfInput = application().endInput();
            }
            return endOfInput.isDone() && !endOfInput.isCompletedExceptionally();
        }
        if (figures().busy()) {
            return false; // Asking the brokers costs a client.
        }
        requestCommit();
        return application().drained();
    }

    @Override
    public void requireNoFailure() {
        boolean ended = application().state().ended();
        Throwable failure = application().failure();
        if (failure != null) {
            ConnectException error = problem(failure).toException(failure);
            var rights = new JobRights(
                    applicationId, requireNonNull(job).inspection().topics());
            throw MissingAclException.of(error, rights::remedy).orElse(error);
        }
        if (ended) {
            throw new ConnectException("The job's threads have ended: see the worker's log for the cause");
        }
        if (origins != null && !paused) {
            lostTables.onLook(origins.lostInputs(), System.currentTimeMillis());
        }
    }

    private Problem problem(Throwable failure) {
        String place = JobFrames.prefix(failure, className);
        if (failure instanceof RecordFailedException refused && refused.handler() != null) {
            // The author of a query sets these handlers by a key of the pipeline.
            return className.equals(SqlJob.CLASS) && !refused.handler().equals("production.exception.handler")
                    ? Code.BAD_ROW.of(
                            "{}{}give the pipeline {}.",
                            place,
                            refused.explanation(),
                            Term.TOLERANCE.as("errors: {tolerance: all}"))
                    : Problem.of(Code.BAD_ROW, place + failure.getMessage());
        }
        if (Causes.include(failure, LostColumnsException.class)) {
            return Problem.of(Code.TABLE_MISMATCH, failure.getMessage());
        }
        boolean explainsItself = failure instanceof StreamsException || failure instanceof KafkaException;
        Problem problem = Problem.from(failure, place + (explainsItself ? failure.getMessage() : failure.toString()));
        return Causes.include(failure, TopologyException.class)
                ? problem.withText(problem, HelpPage.JOB_START.link())
                : problem;
    }

    @Override
    public JobFigures figures() {
        return requireNonNull(meter).read();
    }

    @Override
    public JobPulse pulse() {
        return requireNonNull(meter).pulse();
    }

    /** See {@link SqlJob#schemaChanges}. Any thread, after {@link #start}. */
    public long schemaChanges() {
        return requireNonNull(job).schemaChanges().getAsLong();
    }

    /** Returns the view for the console. Any thread, after {@link #start}. */
    public synchronized JobView view() {
        if (view == null) {
            view = new JobView(requireNonNull(job));
        }
        return view;
    }

    @Override
    public long deadLetters() {
        return application().metrics().deadLettered();
    }

    @Override
    public void requestCommit() {
        application().threads().forEach(StreamThread::requestCommit);
    }

    @Override
    public void stop() {
        try (URLClassLoader ignored = classes) {
            BuiltJob built = job;
            if (built != null) {
                built.close().accept(FOREVER);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("The jars of a job can't be closed", e);
        }
    }

    @Override
    public void abandon() {
        abandoned = true;
        BuiltJob built = job;
        if (built != null) {
            built.application().abandon();
        }
    }

    @Override
    public String version() {
        return JobConnector.VERSION;
    }
}
