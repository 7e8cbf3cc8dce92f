package dev.millrace.streams.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Loads the class path of the tests again, with other jars in place of kafka-streams and kafka-clients. */
class OtherKafkaLoader extends URLClassLoader {

    private static final String REPLACED = ".*[/\\\\]kafka-(streams|clients)-\\d.*\\.jar";

    OtherKafkaLoader(List<Path> jars) {
        super(
                Stream.concat(jars.stream(), rest())
                        .map(OtherKafkaLoader::toUrl)
                        .toArray(URL[]::new),
                getPlatformClassLoader());
        assertThat(jars).allSatisfy(jar -> assertThat(jar).exists());
    }

    private static Stream<Path> rest() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.matches(REPLACED))
                .map(Path::of);
    }

    private static URL toUrl(Path entry) {
        try {
            return entry.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }
}
