package dev.millrace.connector.jdbc.source;

import dev.millrace.connector.jdbc.database.Database;
import dev.millrace.connector.jdbc.source.query.HeapShare;
import dev.millrace.connector.jdbc.source.query.Relations;
import dev.millrace.connector.jdbc.source.query.Session;
import dev.millrace.connector.support.Contact;
import dev.millrace.rows.connect.Mirror;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads its tables on a thread of its own, so that it can always answer its worker, whatever the database does. */
public final class JdbcSourceTask extends SourceTask {

    public static final String VERSION =
            Objects.requireNonNullElse(JdbcSourceTask.class.getPackage().getImplementationVersion(), "dev");

    private static final Logger LOG = LoggerFactory.getLogger(JdbcSourceTask.class);

    /** Workers stop and pause a task between two polls. */
    private static final long POLL_MS = 100;

    private static final long STOP_MS = 2_000;

    private final BatchQueue queue = new BatchQueue();
    private volatile @Nullable Thread reader;
    private volatile @Nullable Session session;
    private volatile Supplier<String> topics = () -> "";
    private volatile LongSupplier remainingRows = () -> -1;

    @Override
    public String version() {
        return VERSION;
    }

    @Override
    public void start(Map<String, String> settings) {
        SourceConfig config = new SourceConfig(settings);
        if (Mirror.compares(settings) && (config.mode != SourceConfig.Mode.AUTO || config.isIncremental())) {
            throw new ConnectException(
                    "a mirror reads all rows once for each comparison: set mode=auto and poll.interval.ms=-1, without a cursor");
        }
        registerMetrics(config.mode == SourceConfig.Mode.AUTO);
        Contact contact = Contact.shownIn(() -> context.pluginMetrics());
        reader = startThread(settings.getOrDefault("name", "jdbc") + "-read", () -> read(config, contact));
    }

    private void registerMetrics(boolean needsAllTopics) {
        try {
            PluginMetrics metrics = context.pluginMetrics();
            if (metrics != null) {
                metrics.addMetric(
                        metrics.metricName(
                                "caught-up", "1 when all tables are read to their end, else 0.", new LinkedHashMap<>()),
                        (Gauge<Integer>) (config, nowMs) -> queue.isCaughtUp() ? 1 : 0);
                metrics.addMetric(
                        metrics.metricName("topics", "The topics of the tables, with commas.", new LinkedHashMap<>()),
                        (Gauge<String>) (config, nowMs) -> topics.get());
                metrics.addMetric(
                        metrics.metricName(
                                "records-remaining", "An estimate of the unread rows, or -1.", new LinkedHashMap<>()),
                        (Gauge<Long>) (config, nowMs) -> queue.isCaughtUp() ? 0 : remainingRows.getAsLong());
                if (needsAllTopics) {
                    metrics.addMetric(
                            metrics.metricName(
                                    "topics-to-create",
                                    "The topics that the worker creates together.",
                                    new LinkedHashMap<>()),
                            (Gauge<String>) (config, nowMs) -> topics.get());
                }
            }
        } catch (NoSuchMethodError | NoClassDefFoundError e) {
            LOG.debug("Workers before Kafka 4.1 have no metrics for plugins");
        }
    }

    private Thread startThread(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.setUncaughtExceptionHandler((failed, cause) -> queue.fail(cause));
        thread.start();
        return thread;
    }

    private void read(SourceConfig config, Contact contact) {
        InstantSource clock = InstantSource.system();

        try (HeapShare heap = new HeapShare(queue::isClosed, queue::awaitWorker);
                Database database = Database.connect(config.connection, 0, contact)) {
            Relations relations = config.relationsOf(database);
            session = relations.session();
            Consumer<List<SourceRecord>> batches = batch -> {
                queue.put(batch);
                database.onRows();
            };
            ScanFactory factory =
                    new ScanFactory(config, relations, heap, context.offsetStorageReader(), batches, clock);
            TableDiscovery discovery = new TableDiscovery(config, relations, factory);
            topics = discovery::topics;
            remainingRows = factory::remainingRows;
            ScanScheduler scheduler = new ScanScheduler(config, database, discovery, clock);
            long pauseMs = 0;
            while (!queue.awaitClose(pauseMs)) {
                pauseMs = scheduler.step();
                queue.caughtUp(scheduler.isCaughtUp());
            }
        } catch (InterruptedException | CancellationException e) {
            LOG.debug("Reading has stopped with the task");
        }
    }

    @Override
    public @Nullable List<SourceRecord> poll() throws InterruptedException {
        return queue.poll(POLL_MS);
    }

    @Override
    public void stop() {
        queue.close();
        Thread thread = reader;
        if (thread == null) {
            return;
        }
        thread.interrupt();
        Session open = session;
        if (open != null) {
            startThread(thread.getName() + "-cancel", open::cancel);
        }
        try {
            thread.join(STOP_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
