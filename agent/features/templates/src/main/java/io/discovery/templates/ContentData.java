package io.discovery.templates;

import io.discovery.catalog.values.FoldedNames;
import io.discovery.document.secret.Secret;
import io.discovery.templates.ContentFields.Computed;
import io.discovery.templates.ContentFields.Element;
import io.discovery.templates.Rendering.Stuck;
import io.discovery.templates.Source.Found;
import io.discovery.templates.Source.Member;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The values of a content's sources. Those with variables in their names are selected here. */
final class ContentData {
  /** Stands for a document whose fields are not known yet. */
  private static final Computed ANYTHING =
      new Computed(name -> name.contains(".") ? null : ContentData.ANYTHING);

  private static final Pattern PORT = Pattern.compile("\\b(endpoint|port) *}}");

  private final Template template;
  private final Map<String, Found> found;
  private final ContentFields fields;
  private final Set<String> omitted;
  private final boolean trial;
  private final boolean writesPorts;
  private final Map<String, Map<String, Pool>> pools = new HashMap<>();
  private final Map<String, NavigableMap<String, Source.Key>> keys = new HashMap<>();

  /**
   * @param omitted gets a sentence for each thing that is left out
   * @param trial whether the sources have samples, which match any name
   */
  ContentData(
      Template template,
      Map<String, Found> found,
      ContentFields fields,
      Set<String> omitted,
      boolean trial) {
    this.template = template;
    this.found = found;
    this.fields = fields;
    this.omitted = omitted;
    this.trial = trial;
    writesPorts = PORT.matcher(template.content().reveal()).find();
  }

  /**
   * The context of the content.
   *
   * @throws Stuck if a source has too little, whether the content uses it or not
   */
  Computed root() {
    Scope top = new Scope("", fields::builtIn);
    template.sources().keySet().forEach(top::own);
    return new Computed(top::visible);
  }

  /** The sources of the template, or those of one element of a source. */
  private final class Scope {
    private final String path;
    private final Function<String, @Nullable Object> outer;
    private final Map<String, Object> values = new HashMap<>();
    private final Set<String> evaluating = new HashSet<>();

    Scope(String path, Function<String, @Nullable Object> outer) {
      this.path = path;
      this.outer = outer;
    }

    @Nullable Object visible(String name) {
      Object own = own(name);
      return own == null ? outer.apply(name) : own;
    }

    @Nullable Object own(String name) {
      Source source = name.contains(".") ? null : template.sources().get(path + name);
      if (source != null && !values.containsKey(name)) {
        if (!evaluating.add(name)) {
          throw new Stuck(
              "the source \"%s\" depends on itself through a {{…}} tag; remove the circular reference"
                  .formatted(name));
        }
        try {
          values.put(name, value(path + name, source));
        } finally {
          evaluating.remove(name);
        }
      }
      return values.get(name);
    }

    private Object value(String id, Source source) {
      Found has = Objects.requireNonNull(found.get(id));
      String name = completed(source.name());
      if (!has.problem().isEmpty() && source.kind() != Source.Kind.KEY) {
        throw new Stuck(has.problem());
      }
      if (trial
          && source.keys().hasOwnShape()
          && (source.kind() == Source.Kind.KEY || source.keys().tree())) {
        return ANYTHING;
      }
      return switch (source.kind()) {
        case SERVICE, QUERY, NODES -> elements(id, members(id, source, name, has));
        case SERVICES -> {
          List<Pool> all = Pool.wellNamed(has, omitted);
          fields.count(has.members().size());
          all.forEach(each -> each.members().removeIf(ContentData.this::isMalformed));
          requireInstances(source, all.stream().mapToInt(it -> it.members().size()).sum());
          yield elements(id, all);
        }
        case KEY -> key(source, trial ? has.keys().getFirst() : keys(id, has).get(name));
        case PREFIX -> {
          if (trial) {
            yield prefix(id, source, "", has.keys());
          }
          OpenPrefix.requireOneMeaning(source, has);
          yield prefix(
              id, source, name, keys(id, has).subMap(name, name + Character.MAX_VALUE).values());
        }
      };
    }

    private String completed(String text) {
      return Source.hasVariables(text)
          ? OwnContent.name(text, fields, new Computed(this::visible), trial || path.isEmpty())
          : text;
    }

    private List<Member> members(String id, Source source, String name, Found has) {
      List<Member> members = has.members();
      if (Source.hasVariables(source.name()) && !trial) {
        Pool pool = pools.computeIfAbsent(id, _ -> Pool.of(has)).get(FoldedNames.fold(name));
        members =
            pool == null
                ? List.of()
                : pool.members().stream().filter(it -> !isMalformed(it)).toList();
      }
      fields.count(members.size());
      for (String each : source.tags().stream().filter(Source::hasVariables).toList()) {
        boolean forbidden = each.startsWith("!");
        String tag = completed(each.substring(forbidden ? 1 : 0));
        members = members.stream().filter(it -> trial || it.hasTag(tag) != forbidden).toList();
      }
      requireInstances(source, members.size());
      return members;
    }

    /** Returns null for a key of one element that cannot be read: it must not stop the others. */
    private @Nullable Object read(Source source, Source.Key stored) {
      // A completed name may have the value of another key, and so a secret.
      String shown =
          Source.hasVariables(source.name()) ? source.name() : Escape.WORD.apply(stored.key());
      try {
        Object value =
            KeyValues.of(
                new Source.Key(shown, stored.value(), stored.binary()),
                source.keys().syntax(),
                fields::count);
        return path.isEmpty() || !stored.binary() ? value : value.toString();
      } catch (Stuck e) {
        if (path.isEmpty()) {
          throw e;
        }
        omitted.add(String.valueOf(e.getMessage()));
        return null;
      }
    }

    private Object key(Source source, Source.@Nullable Key stored) {
      // An empty variable at the end of the name leaves the name of the folder.
      Object value =
          stored == null || (stored.marksFolder() && !source.name().endsWith("/"))
              ? null
              : read(source, stored);
      if (value != null) {
        return value;
      }
      Secret fallback = source.keys().fallback();
      if (fallback == null) {
        throw new Stuck("the key %s does not exist".formatted(source.name()));
      }
      return KeyValues.of(
          new Source.Key(source.name() + " (its default value)", fallback.reveal(), false),
          source.keys().syntax(),
          fields::count);
    }

    private Object prefix(String id, Source source, String name, Collection<Source.Key> stored) {
      Source.Only only = source.keys().only();
      Map<String, Object> below = new LinkedHashMap<>();
      Map<String, Object> marked = new HashMap<>();
      for (Source.Key each : stored) {
        fields.count(KeyValues.VALUE_STEPS);
        String rest = each.key().substring(name.length());
        String[] parts = rest.split("/", 2);
        if (only == Source.Only.FOLDERS) {
          if (trial || parts.length == 2) {
            below.put(parts[0], "");
          }
        } else if (each.marksFolder()) {
          marked.put(rest, "");
        } else if (only == Source.Only.ALL || (parts.length == 1 && !rest.isEmpty())) {
          Object value = trial && source.keys().hasOwnShape() ? ANYTHING : read(source, each);
          if (value != null) {
            below.put(rest, value);
          }
        }
      }
      // The folder itself may be a key.
      int count = below.size() - (below.containsKey("") && source.name().endsWith("/") ? 1 : 0);
      if (!trial && count < source.minInstances()) {
        throw new Stuck(
            "the prefix %s has %d keys, fewer than min_keys (%d)"
                .formatted(source.name(), count, source.minInstances()));
      }
      if (only == Source.Only.FOLDERS) {
        return elements(
            id, below.keySet().stream().sorted().map(it -> Map.of("folder", it)).toList());
      }
      if (source.keys().tree() && only == Source.Only.ALL) {
        // A folder without keys is an empty map.
        below.putAll(marked);
      }
      return source.keys().tree()
          ? KeyValues.tree(below, 0)
          : elements(
              id,
              below.entrySet().stream()
                  .map(it -> Map.of("key", it.getKey(), "value", it.getValue()))
                  .toList());
    }

    private List<?> elements(String id, List<?> all) {
      boolean nests = template.sources().keySet().stream().anyMatch(it -> it.startsWith(id + "."));
      return nests ? all.stream().map(each -> element(id, each)).toList() : all;
    }

    private Element element(String id, Object value) {
      Scope inner =
          new Scope(
              id + ".",
              name -> {
                Object field = fields.get(value, name);
                return field == null ? visible(name) : field;
              });
      return new Element(value, inner::own);
    }
  }

  private NavigableMap<String, Source.Key> keys(String id, Found has) {
    return keys.computeIfAbsent(
        id,
        _ ->
            new TreeMap<>(
                has.keys().stream().collect(Collectors.toMap(Source.Key::key, it -> it))));
  }

  /** Among services that the template does not name, one such instance would spoil the file. */
  private boolean isMalformed(Member member) {
    String why = Format.endpointObjection(member, writesPorts);
    if (!why.isEmpty()) {
      omitted.add(member.label() + " is left out: " + why);
    }
    return !why.isEmpty();
  }

  private void requireInstances(Source source, int count) {
    if (!trial) {
      Rendering.requireInstances(source, count, Set.of());
    }
  }
}
