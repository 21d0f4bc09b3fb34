/** Functions that are written in jq itself, as in jq: those that run other filters. Source: jq(1), version 1.6. */

export const definitions = `
def map(f): [.[] | f];
def select(f): if f then . else empty end;
def values: select(. != null);
def nulls: select(type == "null");
def booleans: select(type == "boolean");
def numbers: select(type == "number");
def strings: select(type == "string");
def arrays: select(type == "array");
def objects: select(type == "object");
def iterables: select(type | . == "array" or . == "object");
def scalars: select(type | . != "array" and . != "object");
def scalars_or_empty: scalars;
def isfinite: type == "number" and (isinfinite | not);
def finites: select(isinfinite or isnan | not);
def normals: select(isnormal);

def recurse(f): def next: ., (f | next); next;
def recurse(f; cond): def next: ., (f | select(cond) | next); next;
def recurse: recurse(.[]?);
def recurse_down: recurse;
def repeat(f): def next: f, next; next;
def while(cond; f): def next: if cond then ., (f | next) else empty end; next;
def until(cond; f): def next: if cond then . else (f | next) end; next;
def range($end): range(0; $end);

def first(f): label $found | (f | ., break $found);
def last(f): reduce f as $each (null; $each);
def first: .[0];
def last: .[-1];
def limit($count; f):
  if $count < 0 then f
  else label $full | foreach f as $each (0; . + 1; $each, if . >= $count then break $full else empty end)
  end;
def nth($index): .[$index];
def nth($index; f):
  if $index < 0 then error("nth doesn't support negative indices") else last(limit($index + 1; f)) end;
def isempty(f): first((f | false), true);
def any(f; cond): isempty(first(f | cond or empty)) | not;
def any(cond): any(.[]; cond);
def any: any(.);
def all(f; cond): isempty(first(f | cond and empty));
def all(cond): all(.[]; cond);
def all: all(.);

def to_entries: [keys_unsorted[] as $key | {$key, value: .[$key]}];
def from_entries:
  [.[] | [(.key // .name // .Name // .Key | _name), (if has("value") then .value else .Value end)]] | _object;
def with_entries(f): to_entries | map(f) | from_entries;
def map_values(f): .[] |= f;
def in(object): . as $key | object | has($key);
def inside(other): . as $part | other | contains($part);

def paths: path(..) | select(length > 0);
def paths(cond): . as $whole | paths | select(. as $path | $whole | getpath($path) | cond);
def leaf_paths: paths(scalars);
def del(f): delpaths([path(f)]);
def walk(f):
  if type == "object" then [keys_unsorted[] as $key | [$key, (.[$key] | walk(f))]] | _object | f
  elif type == "array" then map(walk(f)) | f
  else f end;

def sort_by(f): _sort_by(map([f]));
def group_by(f): _group_by(map([f]));
def unique_by(f): group_by(f) | map(.[0]);
def unique: unique_by(.);
def min_by(f): _min_by(map([f]));
def max_by(f): _max_by(map([f]));
def reverse: [.[length - 1 - range(0; length)]];
def transpose: (map(length) | max // 0) as $width | [range($width) as $column | map(.[$column])];
def combinations:
  if length == 0 then [] else .[0][] as $head | .[1:] | combinations as $tail | [$head] + $tail end;
def combinations($count): . as $choices | [range($count) | $choices] | combinations;
def index($part): indices($part) | .[0];
def rindex($part): indices($part) | .[-1:] | .[0];

def IN(f): any(f == .; .);
def IN(f; g): any(f == g; .);
def INDEX(rows; f): reduce rows as $row ({}; .[$row | f | tostring] |= $row);
def INDEX(f): INDEX(.[]; f);
def JOIN($index; f): [.[] | [., $index[f]]];
def JOIN($index; rows; f): rows | [., $index[f]];
def JOIN($index; rows; f; joined): rows | [., $index[f]] | joined;

def tostream:
  def events($path):
    if (type == "array" or type == "object") and length > 0
    then keys_unsorted as $keys | ($keys[] as $key | .[$key] | events($path + [$key])), [$path + [$keys[-1]]]
    else [$path, .] end;
  events([]);
def fromstream(events):
  foreach events as $event ({};
    (if .isWhole then {} else . end)
    | ($event[0] | length) as $depth
    | if ($event | length) > 1 then .value |= setpath($event[0]; $event[1]) | .isWhole = ($depth == 0)
      else .isWhole = ($depth == 1) end;
    if .isWhole then .value else empty end);
def truncate_stream(events): . as $depth | events | select((.[0] | length) > $depth) | .[0] |= .[$depth:];

def match($pattern): _matches($pattern)[];
def match($pattern; $flags): _matches([$pattern, $flags])[];
def _named: [.captures[] | select(.name != null) | [.name, .string]] | _object;
def capture($pattern): match($pattern) | _named;
def capture($pattern; $flags): match($pattern; $flags) | _named;
def scan($pattern): match($pattern; "g") | if .captures == [] then .string else [.captures[].string] end;
def splits($pattern): splits($pattern; null);
def splits($pattern; $flags): split($pattern; $flags)[];
def sub($pattern; text): sub($pattern; text; "");
def gsub($pattern; text): sub($pattern; text; "g");
def gsub($pattern; text; $flags): sub($pattern; text; $flags + "g");

def todateiso8601: strftime("%Y-%m-%dT%H:%M:%SZ");
def fromdateiso8601: strptime("%Y-%m-%dT%H:%M:%SZ") | mktime;
def todate: todateiso8601;
def fromdate: fromdateiso8601;
def halt_error: halt_error(5);
`;
