package dev.millrace.distribution;

import java.util.Locale;
import java.util.regex.Pattern;

/** An operating system and a processor. It knows its native libraries by their paths in a jar. */
record Platform(String system, String processor) {

    private static final Pattern NATIVE_LIBRARY = Pattern.compile(".*\\.(so|dylib|jnilib|dll)");

    /** Takes the values of the properties {@code os.name} and {@code os.arch}. */
    static Platform of(String name, String arch) {
        String system = name.toLowerCase(Locale.ROOT).split(" ")[0];
        return new Platform(system.equals("mac") ? "macos" : system, arch.equals("amd64") ? "x86_64" : arch);
    }

    static boolean isNativeLibrary(String path) {
        return NATIVE_LIBRARY.matcher(path).matches();
    }

    /** Returns whether a native library is for this platform. Linux has those for glibc and for musl. */
    boolean runs(String library) {
        String systems = switch (system) {
            case "macos" -> "mac|darwin|osx";
            case "windows" -> "windows|win|win64";
            case "linux" -> "linux|linux64";
            default -> Pattern.quote(system);
        };
        String processors = switch (processor) {
            case "x86_64" -> "x86_64|amd64|linux64|win64";
            case "aarch64" -> "aarch64|arm64";
            default -> Pattern.quote(processor);
        };
        return hasWord(library, systems) && hasWord(library, processors);
    }

    private static boolean hasWord(String path, String words) {
        return Pattern.compile("\\b(" + words + ")\\b", Pattern.CASE_INSENSITIVE)
                .matcher(path)
                .find();
    }

    String name() {
        return system + "-" + processor;
    }
}
