# The cases whose results differ from those of a release. CONTRIBUTING.md describes the keys.

# ---- Differences that remain

- cases: [Functions.threadLocal]
  releases: [02c6289]
  upgrading: saw its inheritable thread-locals
- cases: [Functions.nestedRetries]
  releases: [02c6289]
  upgrading: was retried when its child had used up its own retries
- cases: [Nodes.quotedVariable]
  releases: [02c6289]
  upgrading: named the cluster with the quotes
- cases: [Graphs.edges/rows-of-two-lengths.txt]
  releases: [02c6289]
  upgrading: had rows of different lengths
- cases: [Graphs.edges/empty-cell.txt]
  releases: [02c6289]
  upgrading: had an empty cell in some rows
- cases: [Shell.policies/dead-pattern-that-denies.yaml, Shell.policies/negation.yaml]
  releases: [02c6289, cf31f80]
  upgrading: a pattern that matches nothing in a rule that denies, or one that begins with `!`
- cases: [Edges.tables/whole-with-zeros.csv, Streams.tables/whole-with-zeros.csv]
  releases: [cf31f80]
  upgrading: had `1.000` below `2`
- cases: [Streams.getterIn*]
  releases: [cf31f80]
  upgrading: added a field to a record's JSON
  warns: leaves out [euros], which only getters give; put @JsonProperty
- cases: [Streams.folders/subfolder]
  releases: [cf31f80]
  upgrading: subfolders were not read
  warns: such as state=done/b.csv are read; set the option 'subfolders'
- cases: [Streams.folders/copy]
  releases: [cf31f80]
  upgrading: was read although it repeated `a.csv`
  warns: are read once, unless the option 'read-copies'
- cases: [Streams.clockAfterOldEvents]
  releases: [cf31f80]
  upgrading: after old events and silence
  warns: unless the program calls withClock
- cases: [Streams.lateInSlidingWindows]
  releases: [cf31f80]
  upgrading: a late event was in no sliding window
  warns: goes to lateTo, and also counts in the open windows
- cases: [Streams.logs/capital-note.jsonl]
  releases: [cf31f80]
  upgrading: names in JSON had to match exactly
- cases: [Plans.plans/list-in-text]
  releases: [cf31f80]
  upgrading: a list within a text
  warns: gets the list ${hosts} as a,b; set 'lists-in-brackets'
- cases: [Plans.plans/json]
  releases: [cf31f80]
  upgrading: gave a JSON document a new layout
- cases: [Plans.plans/version-over-text]
  releases: [cf31f80]
  upgrading: replaced a text by a number
- cases: [Plans.linkOutOfAllowedFolder]
  releases: [cf31f80]
  upgrading: a symbolic link out of `rollout.allow`
- cases: [Values.revisionOfRaftFitsAnInt]
  releases: [cf31f80]
  upgrading: tokens and revisions of Raft were small numbers
- cases: [Values.updateWithUnknownField]
  releases: [cf31f80]
  upgrading: removed the fields that its type lacks

# ---- Wrong results

- cases: [Shell.jobs/selector-without-quotes.yaml]
  releases: [02c6289]
  corrected: The selector was dropped, so the job ran on the nodes that it was to avoid.
- cases: [Streams.tables/time-in-seconds.csv, Streams.logs/time-in-seconds.jsonl]
  releases: [cf31f80]
  corrected: Seconds were read as milliseconds of January 1970.
- cases: [Streams.tables/comma-in-text.csv]
  releases: [cf31f80]
  corrected: A comma without quotes cut the note, and moved its rest into the next column.
- cases: [Values.sealedType]
  releases: [cf31f80]
  corrected: The value was stored without its alternative, and could not be read.

# ---- Wrong refusals

- cases: [Shell.jobs/utf-16.yaml]
  releases: [02c6289]
  corrected: Editors save files in this encoding.
- cases: [Graphs.edges/more-columns.txt, Edges.tables/only-header.csv, Streams.tables/packed.csv.gz]
  releases: [cf31f80]
  corrected: The file has only one meaning.
- cases: [Values.longInMap, Values.doubleInList, Values.instantInObject, Values.classWithoutCreator]
  releases: [bdb0278]
  corrected: A reader with another type gets the right value.
  warns: is stored, but will not come back equal
- cases: [Values.updateWithUnknownFieldInList]
  releases: [bdb0278]
  corrected: The program may have dropped the field on purpose.
  warns: loses the field 'shop'
- cases: [Streams.tables/last-comma.csv]
  releases: [bdb0278]
  corrected: An empty last cell changes no value.
  warns: ends with more separators than the rows above
- cases: [Streams.tables/time-of-1970.csv, Streams.logs/time-of-1970.jsonl, Streams.computedTimeOf1970]
  releases: [bdb0278]
  corrected: Only a number without a unit can be seconds.
  warns: use timedByMillis if 1970 is meant
- cases: [Streams.changedFields]
  releases: [bdb0278]
  corrected: The list belongs to the caller.
- cases: [Plans.plans/unused-setting]
  releases: [bdb0278]
  corrected: The setting may be a note.
  warns: did you mean 'hosts'?
- cases: [Nodes.dollarInPath, Shell.dollarInPath]
  releases: [bdb0278]
  corrected: A folder of that name exists.
  warns: $out/run-2' is taken literally
- cases: [Nodes.configurations/tag-on-*, Shell.jobs/tag-on-name.yaml]
  releases: [bdb0278]
  corrected: The tag changes no value.
  warns: has '!text', which YAML takes for a tag; it is ignored
- cases: [Edges.tables/header-twice.csv]
  releases: [cf31f80, bdb0278]
  corrected: A repeated header is no row.
  today: '[1>2 950.0, 2>3 12.5]'
- cases: [Edges.tables/tab-in-text.csv]
  releases: [cf31f80, bdb0278]
  corrected: The comma divides all rows.
  today: '[1>2 950.0, 2>3 12.5]'
- cases: [Edges.tables/thousands-with-comma.csv]
  releases: [cf31f80, bdb0278]
  corrected: Its decimals show what the comma means.
  today: '[1>2 950.0, 2>3 1200.5]'
- cases: [Queries.logs/half-line.jsonl]
  releases: [bdb0278]
  corrected: The last line is not finished yet.
  today: 'source,target,value,time,note,types\n1,2,12.5,2026-03-14T12:00:00Z,a,BIGINT BIGINT DOUBLE TIMESTAMP WITH TIME ZONE VARCHAR'
- cases: [Queries.tables/comment.csv]
  releases: [bdb0278]
  corrected: A comment above the header is no row.
  today: 'source,target,value,time,note,types\n1,2,950.0,2026-03-14T12:00:00Z,a,BIGINT BIGINT DOUBLE TIMESTAMP WITH TIME ZONE VARCHAR\n2,3,12.5,2026-03-14T12:01:00Z,b,BIGINT BIGINT DOUBLE TIMESTAMP WITH TIME ZONE VARCHAR'
- cases: [Queries.tables/header-twice.csv]
  releases: [bdb0278]
  corrected: A repeated header is no row.
  today: 'source,target,value,time,note,types\n1,2,950.0,2026-03-14T12:00:00Z,a,BIGINT BIGINT DOUBLE TIMESTAMP WITH TIME ZONE VARCHAR\n2,3,12.5,2026-03-14T12:01:00Z,b,BIGINT BIGINT DOUBLE TIMESTAMP WITH TIME ZONE VARCHAR'
- cases: [Queries.tables/signs.csv]
  releases: [bdb0278]
  corrected: Beside a minus, a plus belongs to a number.
  today: 'source,target,value,time,note,types\n1,2,100.0,2026-03-14T12:00:00Z,a,BIGINT BIGINT DOUBLE TIMESTAMP WITH TIME ZONE VARCHAR\n2,3,-1000.0,2026-03-14T12:01:00Z,b,BIGINT BIGINT DOUBLE TIMESTAMP WITH TIME ZONE VARCHAR'
- cases: [Queries.tables/signed-*]
  releases: [bdb0278]
  upgrading: SQL read a column with `+1000` and `-1000` as text
  warns: the option plus=text keeps it as written
- cases: [Queries.tables/header-as-row.csv]
  releases: [bdb0278]
  upgrading: SQL read a row that equals the header
  warns: the option repeated-header=read keeps such rows
- cases: [Queries.tables/tab-in-text.csv]
  releases: [bdb0278]
  corrected: The comma divides all rows.
  today: 'source,target,value,time,note,types\n1,2,950.0,2026-03-14T12:00:00Z,"a\u0009b",BIGINT BIGINT DOUBLE TIMESTAMP WITH TIME ZONE VARCHAR\n2,3,12.5,2026-03-14T12:01:00Z,c,BIGINT BIGINT DOUBLE TIMESTAMP WITH TIME ZONE VARCHAR'
- cases: [Replay.tables/tab-in-text.csv]
  releases: [bdb0278]
  corrected: The comma divides all rows.
  today: 'time,value\n2026-03-14T12:00:00Z,950\n2026-03-14T12:01:00Z,12.5'
- cases: [Streams.tables/thousands-with-comma.csv]
  releases: [cf31f80, bdb0278]
  corrected: Its decimals show what the comma means.
  today: '[1, 2, 950, 2026-03-14T12:00:00Z, a]\n[2, 3, 1200.5, 2026-03-14T12:01:00Z, b]'
- cases: [Edges.tables/bar-in-text.csv]
  releases: [cf31f80, bdb0278, c18b575]
  corrected: The header shows the separator.
  today: '[1>2 3.0, 2>3 4.0]'
- cases: [Edges.tables/comma-in-each-row.csv]
  releases: [cf31f80, bdb0278, c18b575]
  corrected: The header shows the separator.
  today: '[1>2 3.5, 2>3 4.5]'
- cases: [Edges.tables/proven-comma.csv]
  releases: [cf31f80, bdb0278, c18b575]
  corrected: The numbers above show what it means.
  today: '[1>2 0.5, 2>3 1.125]'
- cases: [Edges.tables/proven-thousands.csv]
  releases: [cf31f80, bdb0278, c18b575]
  corrected: The numbers above show what it means.
  today: '[1>2 1200.5, 2>3 2400.0]'
- cases: [Queries.folders/plus-by-file]
  releases: [bdb0278, c18b575]
  upgrading: SQL judged the numbers of each file by themselves
  warns: the option plus=text keeps it as written
  today: 'source,target,value,time,note,types\n1,2,5,2026-03-14T12:00:00Z,a,BIGINT BIGINT BIGINT TIMESTAMP WITH TIME ZONE VARCHAR\n2,3,-2,2026-03-14T12:01:00Z,a,BIGINT BIGINT BIGINT TIMESTAMP WITH TIME ZONE VARCHAR'
- cases: [Queries.folders/sign-by-file]
  releases: [bdb0278, c18b575]
  upgrading: SQL judged the numbers of each file by themselves
  warns: which is read as 2400
  today: 'source,target,value,time,note,types\n1,2,1200.5,2026-03-14T12:00:00Z,a,BIGINT BIGINT DOUBLE TIMESTAMP WITH TIME ZONE VARCHAR\n2,3,2400.0,2026-03-14T12:01:00Z,a,BIGINT BIGINT DOUBLE TIMESTAMP WITH TIME ZONE VARCHAR'
- cases: [Queries.tables/bar-in-text.csv]
  releases: [bdb0278, c18b575]
  corrected: The header shows the separator.
  today: 'source,target,value,time,note,types\n1,2,3,2026-03-14T12:00:00Z,a|b,BIGINT BIGINT BIGINT TIMESTAMP WITH TIME ZONE VARCHAR\n2,3,4,2026-03-14T12:01:00Z,c,BIGINT BIGINT BIGINT TIMESTAMP WITH TIME ZONE VARCHAR'
- cases: [Queries.tables/comma-in-each-row.csv]
  releases: [bdb0278, c18b575]
  corrected: The header shows the separator.
  today: 'source,target,value,time,note,types\n1,2,3.5,2026-03-14T12:00:00Z,"Meier, Anna",BIGINT BIGINT DOUBLE TIMESTAMP WITH TIME ZONE VARCHAR\n2,3,4.5,2026-03-14T12:01:00Z,"Kurz, Ben",BIGINT BIGINT DOUBLE TIMESTAMP WITH TIME ZONE VARCHAR'
- cases: [Replay.tables/bar-in-text.csv]
  releases: [bdb0278, c18b575]
  corrected: The header shows the separator.
  today: 'time,value\n2026-03-14T12:00:00Z,3\n2026-03-14T12:01:00Z,4'
- cases: [Replay.tables/comma-in-each-row.csv]
  releases: [bdb0278, c18b575]
  corrected: The header shows the separator.
  today: 'time,value\n2026-03-14T12:00:00Z,3.5\n2026-03-14T12:01:00Z,4.5'
- cases: [Streams.folders/sign-by-file]
  releases: [cf31f80, bdb0278]
  corrected: Its decimals show what the point of 1.200,50 means.
- cases: [Streams.tables/proven-comma.csv]
  releases: [cf31f80, bdb0278, c18b575]
  corrected: The numbers above show what it means.
  today: '[1, 2, 0.5, 2026-03-14T12:00:00Z, a]\n[2, 3, 1.125, 2026-03-14T12:01:00Z, b]'
- cases: [Streams.tables/proven-point.csv]
  releases: [cf31f80, bdb0278, c18b575]
  corrected: The numbers above show what it means.
  today: '[1, 2, 0.5, 2026-03-14T12:00:00Z, a]\n[2, 3, 1.125, 2026-03-14T12:01:00Z, b]'
- cases: [Streams.tables/proven-thousands.csv]
  releases: [cf31f80, bdb0278, c18b575]
  corrected: The numbers above show what it means.
  today: '[1, 2, 1200.50, 2026-03-14T12:00:00Z, a]\n[2, 3, 2400, 2026-03-14T12:01:00Z, b]'
