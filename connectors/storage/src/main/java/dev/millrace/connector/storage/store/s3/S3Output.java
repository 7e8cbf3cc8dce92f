package dev.millrace.connector.storage.store.s3;

import dev.millrace.connector.storage.store.OutputStore;
import dev.millrace.connector.storage.store.PartitionStore;
import dev.millrace.connector.storage.store.StoreException;
import dev.millrace.connector.storage.store.UnavailableException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;

/** A sink's folder in a bucket. */
record S3Output(S3Location folder) implements OutputStore {

    private static final int THREADS = 8;

    /** An upload has 10,000 parts at most. The rest is for the bytes that a format holds back. */
    private static final long PARTS_MAX = 9000;

    @Override
    public void check() throws IOException {
        S3Listing.hasKeys(folder);
    }

    /** A folder of a bucket exists through its objects. */
    @Override
    public void create() {}

    @Override
    public boolean exists(String name) throws IOException {
        return S3Objects.exists(folder.resolve(name));
    }

    @Override
    public boolean takesUnicodeNames() {
        return true;
    }

    @Override
    public PartitionStore partition(String manifest, String connector, TopicPartition partition) {
        return new S3Partition(this, new ManifestObject(folder.resolve(manifest)), partition);
    }

    @Override
    public Path scratchFolder() {
        return Path.of(System.getProperty("java.io.tmpdir"));
    }

    @Override
    public long stagingBytes() {
        return folder.s3.settings().number(S3Settings.PART_SIZE);
    }

    @Override
    public long fileBytesMax() {
        return PARTS_MAX * stagingBytes();
    }

    @Override
    public <T> void forEach(Collection<T> items, OutputStore.Action<T> action) throws IOException {
        Queue<T> waiting = new ConcurrentLinkedQueue<>(items);
        Executor threads = items.size() == 1 ? Runnable::run : S3Output::startThread;
        CompletableFuture<?>[] workers = new CompletableFuture<?>[Math.min(THREADS, items.size())];
        Arrays.setAll(workers, i -> CompletableFuture.runAsync(() -> drain(waiting, action), threads));
        try {
            CompletableFuture.allOf(workers).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : e;
        }
    }

    private static <T> void drain(Queue<T> waiting, OutputStore.Action<T> action) {
        try {
            for (T item = waiting.poll(); item != null; item = waiting.poll()) {
                action.run(item);
            }
        } catch (IOException e) {
            throw new CompletionException(e);
        } finally {
            waiting.clear();
        }
    }

    private static void startThread(Runnable work) {
        Thread thread = new Thread(work, Thread.currentThread().getName() + "-s3");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public boolean isTransient(IOException failure) {
        return failure instanceof UnavailableException;
    }

    @Override
    public ConnectException explain(IOException failure) {
        if (isTransient(failure)) {
            return new RetriableException(failure.getMessage(), failure);
        }
        return new ConnectException(
                failure instanceof StoreException
                        ? failure.getMessage()
                        : "can't write to " + folder + " through " + scratchFolder() + ": " + failure,
                failure);
    }
}
