package dev.millrace.connect.worker.code;

import dev.millrace.rows.Lasting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the code of jobs on one worker. An artifact is a jar, named by its digest. All but provided artifacts pass the guard, at the
 * upload and at each use. The methods throw {@link CodeException} for a refusal, and other exceptions when the brokers or the disk
 * fail. Any thread.
 */
public final class CodeStore implements AutoCloseable {

    /** The size limit of an artifact. */
    public static final long ARTIFACT_BYTES_MAX = 256L << 20;

    /** The size of all pieces of an upload but the last. */
    public static final int PIECE_BYTES = Upload.PIECE_BYTES;

    private static final Logger LOG = LoggerFactory.getLogger(CodeStore.class);
    private static final Duration FIRST_COLLECTION = Duration.ofMinutes(1);

    private final CodeGuard guard;
    private final CodeLog log;
    private final StoredCode stored;
    private final Supplier<List<String>> configs;
    private final Map<String, Path> provided = new ConcurrentHashMap<>();
    private @Nullable ScheduledExecutorService collector;
    private boolean closed;

    public CodeStore(CodePolicy policy, Exposure exposure, CodeCluster cluster, InstantSource clock) {
        this(
                new CodeGuard(policy, exposure, new BrokerAddresses(cluster.bootstrapServers(), cluster.admin())),
                new CodeTopic(cluster),
                CodeCache::ofUser,
                cluster.configs(),
                clock);
    }

    CodeStore(
            CodeGuard guard,
            CodeLog log,
            Supplier<CodeCache> cache,
            Supplier<List<String>> configs,
            InstantSource clock) {
        this.guard = guard;
        this.log = log;
        this.stored = new StoredCode(log, cache, clock);
        this.configs = configs;
    }

    /** Gives this worker a local jar or folder of classes, without an upload and whatever the guard says. No route calls this. */
    public void provide(String digest, Path path) {
        provided.put(digest, path);
    }

    /** Returns the class path of these artifacts. Downloads those that are not on the disk. */
    public List<Path> resolve(List<String> digests) {
        admit(notProvided(digests));
        return digests.stream()
                .map(digest -> Objects.requireNonNullElseGet(provided.get(digest), () -> stored.file(digest)))
                .toList();
    }

    /** Checks that this worker may run these artifacts and that they exist. Neither downloads nor loads them. */
    public void check(List<String> digests) {
        List<String> deployed = notProvided(digests);
        if (!deployed.isEmpty()) {
            admit(deployed);
            stored.requireStored(deployed);
        }
    }

    /** Returns the digests that a deployment must upload. The others stay long enough for it. Stores nothing. */
    public List<String> missing(List<String> digests) {
        List<String> deployed = notProvided(digests);
        admit(deployed);
        return deployed.isEmpty() ? deployed : stored.toUpload(deployed);
    }

    /** Begins an upload, and returns its id. */
    public String beginUpload(String digest, long sizeBytes) {
        if (sizeBytes < 1 || sizeBytes > ARTIFACT_BYTES_MAX) {
            throw new CodeException(
                    sizeBytes < 1 ? 400 : 413,
                    "the artifact has " + sizeBytes + " bytes: send a jar of at most " + (ARTIFACT_BYTES_MAX >> 20)
                            + " MiB");
        }
        admit(List.of(digest));
        return stored.begin(digest, sizeBytes);
    }

    /** Stores a piece of an upload. Pieces count from 0, and may be repeated. */
    public void addPiece(String upload, int piece, byte[] bytes) {
        guard.checkLocally();
        stored.add(upload, piece, bytes);
    }

    /** Makes an upload available, if its pieces match its digest. */
    public void completeUpload(String upload) {
        guard.check();
        stored.complete(upload);
    }

    private List<String> notProvided(List<String> digests) {
        return digests.stream().filter(digest -> !provided.containsKey(digest)).toList();
    }

    private void admit(List<String> digests) {
        if (!digests.isEmpty()) {
            digests.forEach(Digests::requireValid);
            guard.check();
            startCollector();
        }
    }

    private synchronized void startCollector() {
        if (collector == null && !closed) {
            collector = Executors.newSingleThreadScheduledExecutor(work -> {
                var thread = new Thread(work, "connect-code-collector");
                thread.setDaemon(true);
                thread.setContextClassLoader(CodeStore.class.getClassLoader());
                return thread;
            });
            var unused = collector.scheduleWithFixedDelay(
                    new Lasting(this::collect),
                    FIRST_COLLECTION.toMillis(),
                    Retention.INTERVAL.toMillis(),
                    TimeUnit.MILLISECONDS);
        }
    }

    void collect() {
        try {
            stored.collect(configs);
        } catch (IOException | RuntimeException e) {
            LOG.warn("Unused code stays until the next attempt: error={}", e.toString());
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (collector != null) {
            collector.shutdownNow();
        }
        log.close();
    }
}
