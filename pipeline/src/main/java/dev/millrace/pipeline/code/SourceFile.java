package dev.millrace.pipeline.code;

import dev.millrace.pipeline.PipelineException;
import dev.millrace.pipeline.declaration.TextFile;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Java file, read once.
 *
 * @param failure why the file can't be read, which matters only if the compiler asks for it; the text is then empty
 */
record SourceFile(Path path, String text, @Nullable PipelineException failure) {

    static final String SUFFIX = ".java";

    private static final Pattern WORD = Pattern.compile("\\p{javaJavaIdentifierPart}++");
    private static final Pattern COMMENT = Pattern.compile("//[^\\r\\n]*+|(?s:/\\*.*?\\*/)");
    private static final Pattern PACKAGE = Pattern.compile("\\A[^;{]*?\\bpackage\\s++([^;]++);");

    static SourceFile read(Path path) {
        try {
            return new SourceFile(path, TextFile.read(path), null);
        } catch (PipelineException e) {
            return new SourceFile(path, "", e);
        }
    }

    /** Returns the file's name without its suffix. */
    static String simpleName(Path path) {
        String name = Folders.name(path);
        return name.substring(0, name.length() - SUFFIX.length());
    }

    /** Returns the declared package, which need not match the folder. */
    String packageName() {
        Matcher declaration = PACKAGE.matcher(COMMENT.matcher(text).replaceAll(" "));
        return declaration.find() ? declaration.group(1).replaceAll("\\s", "") : "";
    }

    Stream<String> words() {
        return WORD.matcher(text).results().map(MatchResult::group);
    }
}
