package dev.millrace.build;

import javax.tools.JavaCompiler;
import org.codehaus.plexus.compiler.javac.InProcessCompiler;
import org.codehaus.plexus.compiler.javac.JavacCompiler;
import org.codehaus.plexus.compiler.javac.JavaxToolsCompiler;

/** Offers {@link SharedPluginsJavac} to Maven's compiler plugin. Its {@code compilerId} is in components.xml. */
public final class SharedPluginsCompiler extends JavacCompiler {

    private final InProcessCompiler compiler = new JavaxToolsCompiler() {
        @Override
        protected JavaCompiler newJavaCompiler() {
            return new SharedPluginsJavac(super.newJavaCompiler());
        }
    };

    @Override
    protected InProcessCompiler inProcessCompiler() {
        return compiler;
    }
}
