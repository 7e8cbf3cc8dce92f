package dev.millrace.build;

import java.io.InputStream;
import java.io.OutputStream;
import java.io.Writer;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.util.Locale;
import java.util.Set;
import javax.lang.model.SourceVersion;
import javax.tools.DiagnosticListener;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;

/**
 * Runs javac with the plugins that are dependencies of Maven's compiler plugin. Their classes load once in a build. Plain
 * javac loads them again for each compilation, and the JVM then interprets and compiles them again.
 */
record SharedPluginsJavac(JavaCompiler javac) implements JavaCompiler {

    @Override
    public CompilationTask getTask(
            Writer out,
            JavaFileManager files,
            DiagnosticListener<? super JavaFileObject> diagnostics,
            Iterable<String> options,
            Iterable<String> classes,
            Iterable<? extends JavaFileObject> sources) {
        return javac.getTask(out, withSharedPlugins(files), diagnostics, options, classes, sources);
    }

    private static JavaFileManager withSharedPlugins(JavaFileManager files) {
        return new ForwardingJavaFileManager<>(files) {
            @Override
            public ClassLoader getClassLoader(Location location) {
                // The loader has read no class yet, so it has nothing to close.
                var own = (URLClassLoader) super.getClassLoader(location);
                return new URLClassLoader(own.getURLs(), SharedPluginsJavac.class.getClassLoader());
            }
        };
    }

    @Override
    public StandardJavaFileManager getStandardFileManager(
            DiagnosticListener<? super JavaFileObject> diagnostics, Locale locale, Charset charset) {
        return javac.getStandardFileManager(diagnostics, locale, charset);
    }

    @Override
    public int isSupportedOption(String option) {
        return javac.isSupportedOption(option);
    }

    @Override
    public int run(InputStream in, OutputStream out, OutputStream err, String... arguments) {
        return javac.run(in, out, err, arguments);
    }

    @Override
    public Set<SourceVersion> getSourceVersions() {
        return javac.getSourceVersions();
    }
}
