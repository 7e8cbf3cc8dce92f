package dev.millrace.pipeline.code;

import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.TreePath;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import dev.millrace.streams.kstream.KStream;
import java.util.Map;
import java.util.TreeMap;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import org.jspecify.annotations.Nullable;

/** Notes the type of each stream with a call of {@code to("topic")} while a job is compiled. Its classes don't have these types. */
final class OutputScanner extends TreePathScanner<@Nullable Void, @Nullable Void> implements TaskListener {

    private final JavacTask task;
    private final Trees trees;
    private final Map<String, OutputType> outputs = new TreeMap<>();

    OutputScanner(JavacTask task) {
        this.task = task;
        this.trees = Trees.instance(task);
    }

    /** Returns the types by topic. A topic with a computed name is missing. */
    Map<String, OutputType> outputs() {
        return outputs;
    }

    @Override
    public void finished(TaskEvent event) {
        TreePath type = event.getKind() == TaskEvent.Kind.ANALYZE && event.getTypeElement() != null
                ? trees.getPath(event.getTypeElement())
                : null;
        if (type != null) {
            scan(type, null);
        }
    }

    @Override
    public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
        if (call.getMethodSelect() instanceof MemberSelectTree method
                && method.getIdentifier().contentEquals("to")
                && !call.getArguments().isEmpty()) {
            OutputType stream = typeOf(trees.getTypeMirror(new TreePath(getCurrentPath(), method.getExpression())));
            if (stream.name().equals(KStream.class.getName())
                    && constant(call.getArguments().get(0)) instanceof String topic) {
                outputs.merge(topic, stream, (one, other) -> one.equals(other) ? one : OutputType.UNKNOWN);
            }
        }
        return super.visitMethodInvocation(call, null);
    }

    private @Nullable Object constant(Tree argument) {
        if (argument instanceof LiteralTree literal) {
            return literal.getValue();
        }
        return trees.getElement(new TreePath(getCurrentPath(), argument)) instanceof VariableElement variable
                ? variable.getConstantValue()
                : null;
    }

    private OutputType typeOf(@Nullable TypeMirror mirror) {
        return mirror instanceof DeclaredType type && type.getKind() == TypeKind.DECLARED
                ? new OutputType(
                        task.getElements()
                                .getBinaryName((TypeElement) type.asElement())
                                .toString(),
                        type.getTypeArguments().stream().map(this::typeOf).toList())
                : OutputType.UNKNOWN;
    }
}
