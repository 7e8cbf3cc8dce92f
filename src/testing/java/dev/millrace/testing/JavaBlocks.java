package dev.millrace.testing;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Reads and compiles the Java blocks of the docs. */
public final class JavaBlocks {

    private static final Pattern BLOCK = Pattern.compile("```java\\R(.*?)```", Pattern.DOTALL);

    private JavaBlocks() {}

    /** Returns the blocks of a page in {@code docs}, for the tests of a module at the top level. */
    public static List<String> of(String page) throws IOException {
        return BLOCK.matcher(Files.readString(Path.of("../docs", page)))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** Puts the classes beside their sources, and returns the compiler's messages. */
    public static String compile(Path... sources) {
        var messages = new ByteArrayOutputStream();
        String[] arguments = Stream.concat(
                        Stream.of("-proc:none", "-Xlint:deprecation"),
                        Stream.of(sources).map(Path::toString))
                .toArray(String[]::new);
        ToolProvider.getSystemJavaCompiler().run(null, messages, messages, arguments);
        return messages.toString(StandardCharsets.UTF_8);
    }
}
