package dev.millrace.connector.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kills a sink at random steps of its commits, behind a proxy that drops connections. */
class KilledS3SinkTest {

    private static final int KILLED = 137;
    private static final int FOLDERS = 3;

    @Test
    @Tag("long")
    void has_each_record_once_and_leaves_no_upload() throws Exception {
        killAndCheck(Format.PARQUET, 3, 20_000, 7);
    }

    @ParameterizedTest
    @EnumSource(Format.class)
    @Tag("chaos")
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void has_each_of_a_million_records_once_after_fifty_kills(Format format) throws Exception {
        killAndCheck(format, 50, 1_000_000, Long.getLong("millrace.seed", 99));
    }

    private static void killAndCheck(Format format, int kills, int records, long seed) throws Exception {
        String bucket = S3Server.newBucket();
        String url = "s3://" + bucket + "/out";
        var reader = new Worker(S3Server.settings(S3Server.PORT));
        var random = new Random(seed);
        int withUploads = 0;
        try (var proxy = new DroppingProxy(S3Server.PORT, new Random(seed))) {
            var writer = new Worker(S3Server.settings(proxy.port()));
            for (int kill = 1; kill <= kills; kill++) {
                // Another size in each life, so that no file is written again with the same rows. A commit takes 20
                // answers.
                int fileRecords = records / kills / FOLDERS / 4 * (100 + random.nextInt(100)) / 100;
                Process process = WriterProcess.start(
                        format,
                        url,
                        records,
                        FOLDERS,
                        writer.settings("file.max.records", fileRecords, "s3.part.retries", random.nextInt(3)));
                proxy.killAfter(1 + random.nextInt(50), process);
                assertThat(process.waitFor())
                        .as("kill %d of seed %d", kill, seed)
                        .isEqualTo(KILLED);
                withUploads += S3Server.uploads(bucket).isEmpty() ? 0 : 1;
                if (kill % 10 == 0) {
                    WriterProcess.count(format, reader, url);
                }
            }
            assertThat(WriterProcess.start(format, url, records, FOLDERS, writer.settings("s3.part.size", 5 << 20))
                            .waitFor())
                    .isZero();
            System.out.printf(
                    "%s: kills=%d, with open uploads=%d, dropped connections=%d%n",
                    format, kills, withUploads, proxy.drops.get());
        }
        assertThat(WriterProcess.count(format, reader, url)).isEqualTo(records);
        assertThat(S3Server.uploads(bucket)).isEmpty();
    }
}
