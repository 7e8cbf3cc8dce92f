package dev.millrace.console.layout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.millrace.pipeline.code.JobClassLoader;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The layout library puts Guava on the program's class path. */
class GuavaOfJobsTest {

    private static final String CLASS_FILE = "com/google/common/base/Preconditions.class";

    @Test
    void a_job_keeps_its_own_release(@TempDir Path code) throws IOException, ClassNotFoundException {
        Path own = code.resolve(CLASS_FILE);
        Files.createDirectories(own.getParent());
        try (var programs = ClassLoader.getSystemResourceAsStream(CLASS_FILE)) {
            Files.copy(programs, own);
        }

        try (URLClassLoader job = JobClassLoader.of(List.of(code))) {
            assertThat(job.loadClass("com.google.common.base.Preconditions").getClassLoader())
                    .isSameAs(job);
        }
    }
}
