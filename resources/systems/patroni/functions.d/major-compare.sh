# SPDX-License-Identifier: GPL-3.0-or-later
# A major upgrade of PostgreSQL: what the database has before and after. An inventory has a line "NAME<tab>DETAIL" for
# each thing, in words that are the same in all versions. Whatever is no longer in it has been lost or changed.
# shellcheck shell=sh disable=SC2154,SC2034,SC2030,SC2031,SC2015

# true|false: whether this is the old version. That leaves out what PostgreSQL itself has made, which may change.
major_inventory() (
  is_old=$1 tab=$(printf '\t') is_real=false
  ! major_is_marked stopping || is_real=true
  {
    major_cluster_query | major_ask '' -F "$tab" -v "lost_slots=${lost_slots-}" &&
      postgres_each_database major_inventory_of
  } >"$lists/unsorted" || exit
  # A newer version has more keywords, which it quotes or no longer qualifies. json is one of them.
  sed 's/"//g; s/pg_catalog\.json/json/g' "$lists/unsorted" | sort -u
)

# DATABASE
major_inventory_of() {
  major_database_query | major_ask "$1" -F "$tab" -v "is_old=$is_old" -v "is_real=$is_real"
}

major_cluster_query() {
  cat <<'SQL'
select 'the role ' || quote_ident(rolname), to_jsonb(r) - 'oid' - 'rolpassword'
  from pg_authid r where rolname !~ '^pg_';
select 'the password of ' || quote_ident(rolname), hashtext(rolpassword) from pg_authid where rolpassword is not null;
select format('the membership of %s in %s', member::regrole, roleid::regrole), admin_option from pg_auth_members;
select format('the setting %s for %s in %s', split_part(setting, '=', 1),
    coalesce(nullif(setrole, 0)::regrole::text, 'all roles'), coalesce(datname, 'all databases')),
  hashtext(translate(setting, ' "', ''))
  from pg_db_role_setting left join pg_database d on d.oid = setdatabase, unnest(setconfig) setting;
select 'the database ' || datname, concat_ws(' ', encoding, datcollate, datctype, datconnlimit, datistemplate)
  from pg_database where datallowconn;
select 'the tablespace ' || spcname, concat_ws(' ', spcowner::regrole, spcoptions)
  from pg_tablespace where oid >= 16384;
select 'the logical slot ' || slot_name, concat_ws(' ', plugin, database, to_jsonb(s) ->> 'two_phase' = 'true' or null)
  from pg_replication_slots s
  where slot_type = 'logical' and not temporary and slot_name <> all (string_to_array(:'lost_slots', ' '));
select 'the replication origin ' || roname, coalesce(remote_lsn, '0/0')
  from pg_replication_origin left join pg_replication_origin_status on local_id = roident where roname !~ '^pg_';
SQL
}

# Each catalogue is read, so this needs no list of the kinds of objects. 16384 is the first ID that initdb leaves free.
# Only the rehearsal names invalid indexes, because the stop itself may leave one behind.
major_database_query() {
  cat <<'SQL'
select ' in ' || current_database() here \gset
select format($query$
  with passing as (select tableoid, oid from pg_class where relpersistence = 't' or relkind = 't'
      or %L and oid in (select indexrelid from pg_index where not indisvalid)
    union all select tableoid, oid from pg_namespace where nspname ~ '^pg_(toast|temp)')
  select 'the ' || type || ' ' || identity || %L, '' from (%s) own (class, id), pg_identify_object(class, id, 0)
  where (class, id) not in (table passing) and not exists (select from pg_depend
    where (classid, objid) = (class, id)
      and ((refclassid, refobjid) in (table passing) or %L and objsubid = 0 and deptype in ('i', 'P', 'S')))
  $query$, :'is_real', :'here',
  string_agg(format('select tableoid, oid from %s where oid >= 16384', relname), ' union all '), :'is_old')
  from pg_class join pg_attribute on attrelid = oid
  where attname = 'oid' and oid < 16384 and relkind = 'r' and not relisshared
    and relname not in ('pg_enum', 'pg_largeobject_metadata', 'pg_amop', 'pg_amproc') \gexec
select format('select %L, true from only %s limit 1', 'the rows of the unlogged table ' || oid::regclass || :'here',
  oid::regclass) from pg_class where relpersistence = 'u' and relkind = 'r' and :is_real \gexec
select 'the large objects' || :'here', count(*) from pg_largeobject_metadata;
select 'the version of the extension ' || extname || :'here', extversion from pg_extension where oid >= 16384;

select format('the owner or privileges of the %s %s', type, identity) || :'here', concat_ws(' ', owner::regrole,
    (select string_agg(distinct concat_ws(':', grantee::regrole, privilege_type, is_grantable), ' ')
      from aclexplode(nullif(coalesce(acl, acldefault(kind, owner)), '{}')) where privilege_type <> 'MAINTAIN'))
  from (select class, id, part, owner, acl, kind::"char" from (
      select tableoid, oid, 0, relowner, relacl, case relkind when 'S' then 's' else 'r' end from pg_class
        where relkind not in ('i', 'I', 't', 'c') and relpersistence <> 't'
      union all select c.tableoid, c.oid, attnum, relowner, attacl, 'c' from pg_attribute
        join pg_class c on c.oid = attrelid where attacl is not null and not attisdropped and relpersistence <> 't'
      union all select tableoid, oid, 0, proowner, proacl, 'f' from pg_proc
        where pronamespace::regnamespace::text !~ '^pg_temp'
      union all select tableoid, oid, 0, typowner, typacl, 'T' from pg_type where typacl is not null
      union all select tableoid, oid, 0, nspowner, nspacl, 'n' from pg_namespace where nspname !~ '^pg_(toast|temp)'
      union all select tableoid, oid, 0, lanowner, lanacl, 'l' from pg_language
      union all select tableoid, oid, 0, fdwowner, fdwacl, 'F' from pg_foreign_data_wrapper
      union all select tableoid, oid, 0, srvowner, srvacl, 'S' from pg_foreign_server
      union all select tableoid, oid, 0, defaclrole, defaclacl, 'c' from pg_default_acl
      union all select tableoid, oid, 0, datdba, datacl, 'd' from pg_database where datname = current_database()
    ) every (class, id, part, owner, acl, kind)
    left join pg_init_privs on (classoid, objoid, objsubid) = (class, id, part)
    where id >= 16384 or owner <> 10 or kind = 'd' or acl is not null
      and not (:is_old and coalesce(acl = initprivs, kind in ('f', 'T', 'l') and acl = acldefault(kind::"char", owner)))
    offset 0) chosen, pg_identify_object(class, id, part);

select 'the changes to ' || identity || :'here', ''
  from (select tableoid, oid, xmin from pg_proc where proacl is null and proowner = 10
    union all select 'pg_class'::regclass, ev_class, xmin from pg_rewrite
      where ev_class::regclass::text !~ '^pg_stats_ext') stock (class, id, writer), pg_identify_object(class, id, 0)
  where id < 16384 and writer::text::bigint >
    (select min(xmin::text::bigint) from pg_proc where proname like 'plpgsql%');

select 'the subscription ' || subname || :'here', concat_ws(' ', subenabled, subslotname, subpublications,
    coalesce((select remote_lsn from pg_replication_origin_status where external_id = 'pg_' || s.oid), '0/0'))
  from pg_subscription s where subdbid = (select oid from pg_database where datname = current_database());
select format('the table %s of the subscription %s', srrelid::regclass, subname) || :'here', srsubstate
  from pg_subscription_rel join pg_subscription s on s.oid = srsubid;
SQL
}

# Prints "NAME IS-DEFAULT TYPE VALUE" for each setting that the server has from a file, or leaves at its default.
# Those of TCP read as 0 on a socket.
major_settings() {
  echo "select name, source = 'default', vartype, translate(setting, chr(10), ' ') from pg_settings
    where source in ('default', 'configuration file') and name !~ '^tcp_'" | major_ask '' -F ' '
}

# It needs the files before, after, settings-before and settings-after. A setting that has a new type is written in
# another way, and one with a folder in it moves with that. Defaults are named apart.
major_compare() {
  comm -23 "$lists/before" "$lists/after" | cut -f 1 | sort -u >"$lists/lost"
  awk -v data="$old_data" -v folder="$old_folder" -v bin="$old_bin" '
    { value = substr($0, length($1 $2 $3) + 4) }
    NR == FNR { is_default[$1] = $2; type[$1] = $3; before[$1] = value; next }
    type[$1] != $3 || before[$1] == value || is_default[$1] $2 == "tt" { next }
    !index(before[$1], data) && !index(before[$1], folder) && !index(before[$1], bin) { print $1 }
  ' "$lists/settings-before" "$lists/settings-after" | sort >"$lists/changed"
}

# lost|changed SENTENCE. Fails with what the rehearsal has found.
major_check_rehearsed() {
  found=$(cat "$state/$1" 2>/dev/null) || die "This primary has not been rehearsed."
  major_object_to "$found" "$2"
}

major_check_objects() { major_check_rehearsed lost "The upgrade loses or changes"; }

major_check_changed_settings() { major_check_rehearsed changed "These settings get another value than is in use"; }

# Fails with what differs beyond that, which nobody has accepted.
major_object_to_differences() {
  lost=$(comm -23 "$lists/lost" "$state/lost") && changed=$(comm -23 "$lists/changed" "$state/changed") || exit
  differences=$(printf '%s\n' "$changed" | sed '/./s/^/the setting /' && printf '%s\n' "$lost")
  major_mark differences "$differences"
  accepted=$(cat "$state/accepted" 2>/dev/null) || accepted=''
  major_object_to "$(printf '%s\n' "$differences" | grep -vxF -e '' -e "$accepted")" \
    "PostgreSQL $new has lost or changed"
}
