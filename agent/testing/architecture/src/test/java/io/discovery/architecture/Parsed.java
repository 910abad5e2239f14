package io.discovery.architecture;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LineMap;
import com.sun.source.tree.Tree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Java sources, parsed without type information.
 *
 * @param units one for each file
 */
record Parsed(List<? extends CompilationUnitTree> units, DocTrees trees) {

  static Parsed of(List<Path> files) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
      var sources =
          manager.getJavaFileObjectsFromPaths(files.stream().map(Project.ROOT::resolve).toList());
      JavacTask task =
          (JavacTask)
              compiler.getTask(null, manager, null, List.of("-proc:none"), List.of(), sources);
      List<CompilationUnitTree> units = new ArrayList<>();
      task.parse().forEach(units::add);
      return new Parsed(List.copyOf(units), DocTrees.instance(task));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The path of the file, relative to the root of the project. */
  static String name(CompilationUnitTree unit) {
    return Project.ROOT.relativize(Path.of(unit.getSourceFile().toUri())).toString();
  }

  /** The position of the tree, as {@code path:line}. */
  String place(CompilationUnitTree unit, Tree tree) {
    return name(unit) + ":" + firstLine(unit, tree);
  }

  /** The number of lines of the tree without its documentation. */
  long lines(CompilationUnitTree unit, Tree tree) {
    long end = trees.getSourcePositions().getEndPosition(unit, tree);
    LineMap map = unit.getLineMap();
    return map.getLineNumber(end - 1) - firstLine(unit, tree) + 1;
  }

  private long firstLine(CompilationUnitTree unit, Tree tree) {
    long start = trees.getSourcePositions().getStartPosition(unit, tree);
    return unit.getLineMap().getLineNumber(start);
  }
}
