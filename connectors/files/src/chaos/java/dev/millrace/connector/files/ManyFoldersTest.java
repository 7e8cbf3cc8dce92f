package dev.millrace.connector.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rows take more than the writer's heap, and arrive in turn for each folder. */
class ManyFoldersTest {

    private static final int RECORDS = 400_000;

    @Test
    @Tag("long")
    void a_thousand_open_folders_get_one_file_each(@TempDir Path folder) throws Exception {
        assertThat(WriterProcess.start(Format.PARQUET, folder, RECORDS, 1000, Map.of())
                        .waitFor())
                .isZero();
        assertThat(Worker.files(folder)).hasSize(1000);
        assertThat(WriterProcess.count(Format.PARQUET, new Worker(), folder)).isEqualTo(RECORDS);
    }

    @ParameterizedTest
    @EnumSource(Format.class)
    @Tag("chaos")
    void so_do_those_of_a_bucket(Format format) throws Exception {
        String bucket = S3Server.newBucket();
        var worker = new Worker(S3Server.settings(S3Server.PORT));
        assertThat(WriterProcess.start(
                                format,
                                "s3://" + bucket,
                                RECORDS,
                                1000,
                                worker.settings("file.compression.type", "zstd"))
                        .waitFor())
                .isZero();
        assertThat(S3Server.keys(bucket)).hasSize(1000);
        assertThat(WriterProcess.count(format, worker, "s3://" + bucket)).isEqualTo(RECORDS);
    }
}
